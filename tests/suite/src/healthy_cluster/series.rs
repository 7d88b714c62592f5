//! Samples of a page, and their values in the notation of promtool.

/// One sample of a page.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Sample {
    /// The name of its metric.
    pub(super) family: String,
    /// Its labels, with those of the target.
    pub(super) labels: String,
    /// The host that serves the page.
    pub(super) host: &'static str,
    /// Its value on the page; NaN for the time of the scrape (`<now>` in golden pages).
    pub(super) value: f64,
}

impl Sample {
    /// Reads a line of a page. `None` for comments and values that a golden page leaves out.
    pub(super) fn parse(line: &str, job: &str, instance: &str, host: &'static str) -> Option<Self> {
        let (name, value) = line.rsplit_once(' ').filter(|_| !line.starts_with('#'))?;
        let value = if value == "<now>" {
            f64::NAN
        } else {
            value.parse().ok()?
        };
        let (family, own) = name.split_once('{').unwrap_or((name, "}"));
        let own = own.strip_suffix('}')?;
        let comma = if own.is_empty() { "" } else { "," };
        let labels = format!("job=\"{job}\",instance=\"{instance}\"{comma}{own}");
        Some(Self {
            family: family.to_owned(),
            labels,
            host,
            value,
        })
    }

    /// Whether the target can be scraped.
    pub(super) fn up(job: &str, instance: &str, host: &'static str) -> Self {
        Self {
            family: "up".to_owned(),
            labels: format!("job=\"{job}\",instance=\"{instance}\""),
            host,
            value: 1.0,
        }
    }

    /// Its name and labels.
    pub(super) fn series(&self) -> String {
        format!("{}{{{}}}", self.family, self.labels)
    }

    /// Whether it has this label.
    pub(super) fn has(&self, label: &str, value: &str) -> bool {
        self.labels.contains(&format!(",{label}=\"{value}\""))
    }
}

/// Values as promtool reads them: `1x3` is 1 four times, `0+60x3` is 0, 60, 120, 180. A series that
/// ends gets a stale marker, as Prometheus writes one.
pub(super) fn notation(values: impl Iterator<Item = Option<f64>>) -> String {
    let values: Vec<Option<f64>> = values.collect();
    let (mut words, mut at) = (Vec::new(), 0);
    while let Some(value) = values.get(at) {
        let Some(first) = value else {
            let count = values[at..]
                .iter()
                .take_while(|value| value.is_none())
                .count();
            words.push("stale".to_owned());
            words.extend((count > 1).then(|| format!("_x{}", count - 1)));
            at += count;
            continue;
        };
        let step = values
            .get(at + 1)
            .copied()
            .flatten()
            .map_or(0.0, |second| second - first);
        let follows = |pair: &[Option<f64>]| matches!(pair, [Some(a), Some(b)] if b - a == step);
        let more = values[at..]
            .windows(2)
            .take_while(|pair| follows(pair))
            .count();
        words.push(match more {
            0 => first.to_string(),
            _ if step == 0.0 => format!("{first}x{more}"),
            _ => format!("{first}{step:+}x{more}"),
        });
        at += more + 1;
    }
    words.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_becomes_a_series_of_its_target() {
        let sample = Sample::parse("a_total{b=\"c\"} 3", "node", "odin", "odin").unwrap();
        assert_eq!(
            sample.series(),
            "a_total{job=\"node\",instance=\"odin\",b=\"c\"}"
        );
        assert!(sample.has("b", "c") && !sample.has("b", "d"));
        assert_eq!(
            Sample::parse("a 3", "node", "odin", "odin")
                .unwrap()
                .series(),
            "a{job=\"node\",instance=\"odin\"}"
        );
        assert!(
            Sample::parse("a <now>", "node", "odin", "odin")
                .unwrap()
                .value
                .is_nan()
        );
        assert_eq!(
            Sample::parse("# TYPE a gauge", "node", "odin", "odin"),
            None
        );
        assert_eq!(Sample::parse("a …", "node", "odin", "odin"), None);
    }

    #[test]
    fn values_are_written_briefly() {
        let text = |values: &[f64]| {
            notation(
                values
                    .iter()
                    .map(|value| Some(*value).filter(|value| *value >= 0.0)),
            )
        };
        assert_eq!(text(&[1.0, 1.0, 1.0]), "1x2");
        assert_eq!(text(&[0.0, 60.0, 120.0, 5.0]), "0+60x2 5");
        assert_eq!(text(&[9.0, 6.0, 3.0]), "9-3x2");
        assert_eq!(text(&[1.0, -1.0, -1.0, 2.0]), "1 stale _x1 2");
    }
}
