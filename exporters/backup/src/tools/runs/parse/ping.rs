//! The address of a ping, as healthchecks.io has it: `/ping/KEY/SLUG`, and after it `/start`,
//! `/fail`, `/log` or an exit code. Source: healthchecks, templates/docs/http_api.md, "Pinging
//! API".

/// A ping whose key nobody has checked yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ping<'a> {
    /// The secret that allows it.
    pub key: &'a str,
    /// The name of the target, as [`crate::tools::runs::history::file_name`] writes it.
    pub slug: &'a str,
    /// What it says. `None` if that is not understood.
    pub signal: Option<Signal>,
    /// The id that the job chose for this run; empty without one. `None` if it is not a UUID.
    pub run_id: Option<&'a str>,
}

/// What a job reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signal {
    /// It has started.
    Start,
    /// It has ended well.
    Success,
    /// It has failed.
    Fail,
    /// It has ended with this exit code.
    ExitCode(u8),
    /// It has something to say, and goes on.
    Log,
}

impl<'a> Ping<'a> {
    /// Reads the path and the query of a request. `None` if it is no ping.
    #[must_use]
    pub fn parse(path: &'a str, query: Option<&'a str>) -> Option<Ping<'a>> {
        let mut parts = path.strip_prefix("/ping/")?.splitn(3, '/');
        let (key, slug) = (parts.next()?, parts.next()?);
        let signal = parts.next().map_or(Some(Signal::Success), Signal::parse);
        let run_id = query
            .unwrap_or_default()
            .split('&')
            .find_map(|pair| pair.strip_prefix("rid="));
        let run_id = run_id.map_or(Some(""), |id| is_uuid(id).then_some(id));
        Some(Ping {
            key,
            slug,
            signal,
            run_id,
        })
    }
}

impl Signal {
    fn parse(text: &str) -> Option<Signal> {
        match text {
            "start" => Some(Signal::Start),
            "fail" => Some(Signal::Fail),
            "log" => Some(Signal::Log),
            code if code.bytes().all(|byte| byte.is_ascii_digit()) => {
                code.parse().ok().map(Signal::ExitCode)
            }
            _ => None,
        }
    }
}

/// `123e4567-e89b-12d3-a456-426614174000`.
fn is_uuid(text: &str) -> bool {
    let is_right = |(index, byte): (usize, u8)| match index {
        8 | 13 | 18 | 23 => byte == b'-',
        _ => byte.is_ascii_hexdigit(),
    };
    text.len() == 36 && text.bytes().enumerate().all(is_right)
}

#[cfg(test)]
mod tests {
    use super::*;

    const ID: &str = "123e4567-e89b-12d3-a456-426614174000";

    #[test]
    fn every_address_of_healthchecks_is_understood() {
        for (path, signal) in [
            ("/ping/key/photos", Some(Signal::Success)),
            ("/ping/key/photos/start", Some(Signal::Start)),
            ("/ping/key/photos/fail", Some(Signal::Fail)),
            ("/ping/key/photos/log", Some(Signal::Log)),
            ("/ping/key/photos/0", Some(Signal::ExitCode(0))),
            ("/ping/key/photos/255", Some(Signal::ExitCode(255))),
            ("/ping/key/photos/256", None),
            ("/ping/key/photos/-1", None),
            ("/ping/key/photos/+1", None),
            ("/ping/key/photos/", None),
            ("/ping/key/photos/start/", None),
        ] {
            assert_eq!(
                Ping::parse(path, None),
                Some(Ping {
                    key: "key",
                    slug: "photos",
                    signal,
                    run_id: Some("")
                }),
                "{path}"
            );
        }
        for path in [
            "/ping",
            "/ping/",
            "/ping/key",
            "/pings/key/photos",
            "/metrics",
            "",
        ] {
            assert_eq!(Ping::parse(path, None), None, "{path}");
        }
    }

    #[test]
    fn the_id_of_a_run_is_a_uuid() {
        let id = |query| Ping::parse("/ping/key/photos", query).unwrap().run_id;
        assert_eq!(id(None), Some(""));
        assert_eq!(id(Some("create=1")), Some(""));
        assert_eq!(
            id(Some("create=1&rid=123e4567-e89b-12d3-a456-426614174000")),
            Some(ID)
        );
        for wrong in [
            "rid=",
            "rid=1",
            "rid=123e4567-e89b-12d3-a456-42661417400\n",
            "rid=123e4567ae89b-12d3-a456-426614174000",
        ] {
            assert_eq!(id(Some(wrong)), None, "{wrong}");
        }
    }
}
