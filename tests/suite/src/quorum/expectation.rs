//! One expected sample: on which exporters, which metric, which value.

use gjallarhorn_rig::chain::Page;

/// The exporters for which an expectation holds. Exporters run even where dqlite is dead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum On {
    /// All exporters.
    All,
    /// Those on nodes that the fault does not affect.
    Unaffected,
    /// Those on nodes that the fault affects.
    Affected,
    /// The one on the leader.
    Leader,
}

/// The node of an exporter.
#[derive(Clone, Copy, Debug)]
pub struct NodeState {
    /// The fault affects it.
    pub affected: bool,
    /// It is the leader.
    pub is_leader: bool,
}

/// An expected sample.
#[derive(Clone, Copy, Debug)]
pub struct Expectation {
    on: On,
    family: &'static str,
    labels: &'static [&'static str],
    value: Value,
}

#[derive(Clone, Copy, Debug)]
enum Value {
    Is(f64),
    /// A counter with this reason that is above 0, for each affected node.
    Counted(&'static str),
    /// Any other value, or no sample.
    IsNot(f64),
}

impl On {
    /// The sample with these labels has this value. In a label, `{affected}` stands for the address
    /// of each affected node and `{leader}` for that of the leader.
    pub(super) const fn sample(
        self,
        family: &'static str,
        labels: &'static [&'static str],
        value: f64,
    ) -> Expectation {
        Expectation {
            on: self,
            family,
            labels,
            value: Value::Is(value),
        }
    }

    /// This family has another value, or no sample.
    pub(super) const fn not(self, family: &'static str, value: f64) -> Expectation {
        Expectation {
            on: self,
            family,
            labels: &[],
            value: Value::IsNot(value),
        }
    }

    /// The counter of this reason is above 0 for each affected peer.
    pub(super) const fn counted(self, family: &'static str, reason: &'static str) -> Expectation {
        Expectation {
            on: self,
            family,
            labels: &["peer=\"{affected}\""],
            value: Value::Counted(reason),
        }
    }

    fn includes(self, node: NodeState) -> bool {
        match self {
            On::All => true,
            On::Unaffected => !node.affected,
            On::Affected => node.affected,
            On::Leader => node.is_leader,
        }
    }
}

impl Expectation {
    /// What differs on the page of an exporter; empty if the expectation does not hold for it.
    #[must_use]
    pub fn differences(
        &self,
        page: &Page,
        node: NodeState,
        affected: &[String],
        leader: &str,
    ) -> Vec<String> {
        if !self.on.includes(node) {
            return Vec::new();
        }
        let per_node = self.labels.iter().any(|label| label.contains("{affected}"));
        let nodes: Vec<&str> = if per_node {
            affected.iter().map(String::as_str).collect()
        } else {
            vec![""]
        };
        nodes
            .into_iter()
            .filter_map(|address| self.difference(page, address, leader))
            .collect()
    }

    fn difference(&self, page: &Page, affected: &str, leader: &str) -> Option<String> {
        let mut labels: Vec<String> = self
            .labels
            .iter()
            .map(|label| {
                label
                    .replace("{affected}", affected)
                    .replace("{leader}", leader)
            })
            .collect();
        if let Value::Counted(reason) = self.value {
            labels.push(format!("reason=\"{reason}\""));
        }
        let label_texts: Vec<&str> = labels.iter().map(String::as_str).collect();
        let value = page.value(self.family, &label_texts);
        let matches = match self.value {
            Value::Is(expected) => value == Some(expected),
            Value::Counted(_) => value.is_some_and(|count| count > 0.0),
            Value::IsNot(wrong) => value != Some(wrong),
        };
        (!matches).then(|| {
            format!(
                "{} {labels:?} is {value:?}, not {:?}",
                self.family, self.value
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const EXPECTATION: Expectation = On::Unaffected.sample("up", &["peer=\"{affected}\""], 0.0);
    const UNAFFECTED: NodeState = NodeState {
        affected: false,
        is_leader: false,
    };

    fn page(text: &str) -> Page {
        Page { text: text.into() }
    }

    #[test]
    fn each_affected_node_needs_its_sample() {
        let affected = ["a".to_owned(), "b".to_owned()];
        let differences = EXPECTATION.differences(
            &page("up{peer=\"a\"} 0\nup{peer=\"b\"} 1\n"),
            UNAFFECTED,
            &affected,
            "",
        );
        assert_eq!(differences.len(), 1, "{differences:?}");
        assert!(differences[0].contains("peer=\\\"b\\\""), "{differences:?}");
    }

    #[test]
    fn other_exporters_are_not_checked() {
        assert!(
            EXPECTATION
                .differences(
                    &page(""),
                    NodeState {
                        affected: true,
                        is_leader: false
                    },
                    &["a".to_owned()],
                    ""
                )
                .is_empty()
        );
    }

    #[test]
    fn a_missing_sample_is_a_difference() {
        assert_eq!(
            EXPECTATION
                .differences(&page(""), UNAFFECTED, &["a".to_owned()], "")
                .len(),
            1
        );
    }

    #[test]
    fn an_unexpected_sample_is_a_difference() {
        let expectation = On::All.not("safe", 1.0);
        assert!(
            expectation
                .differences(&page("other 1\n"), UNAFFECTED, &[], "")
                .is_empty()
        );
        assert!(
            expectation
                .differences(&page("safe 0\n"), UNAFFECTED, &[], "")
                .is_empty()
        );
        assert_eq!(
            expectation
                .differences(&page("safe 1\n"), UNAFFECTED, &[], "")
                .len(),
            1
        );
    }

    #[test]
    fn a_counter_must_be_above_zero() {
        let expectation = On::All.counted("fails", "refused");
        let affected = ["a".to_owned()];
        assert!(
            expectation
                .differences(
                    &page("fails{peer=\"a\",reason=\"refused\"} 2\n"),
                    UNAFFECTED,
                    &affected,
                    ""
                )
                .is_empty()
        );
        assert_eq!(
            expectation
                .differences(
                    &page("fails{peer=\"a\",reason=\"refused\"} 0\n"),
                    UNAFFECTED,
                    &affected,
                    ""
                )
                .len(),
            1
        );
        assert_eq!(
            expectation
                .differences(
                    &page("fails{peer=\"a\",reason=\"reset\"} 2\n"),
                    UNAFFECTED,
                    &affected,
                    ""
                )
                .len(),
            1
        );
    }
}
