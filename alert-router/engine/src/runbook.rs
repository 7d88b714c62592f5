//! How the rules of this project name their runbooks.

/// How the alert rules name a runbook of this project: by its path on the router.
pub(crate) const RUNBOOKS: &str = "/runbooks/";
/// How the rules of 0.1.0 name one. This address is not ours, so it never becomes a link.
pub(crate) const OLD_RUNBOOKS: &str =
    "https://github.com/gjallarhorn/gjallarhorn/blob/main/rules/runbooks/";

/// The name of the runbook at an address, if it is one of this project's.
pub(crate) fn runbook_name(url: &str) -> Option<&str> {
    url.strip_prefix(RUNBOOKS)
        .or_else(|| url.strip_prefix(OLD_RUNBOOKS))
}

/// Whether an alert comes from a rule of this project. Another one may have the same name.
pub(crate) fn is_ours(name: Option<&str>, runbook_url: Option<&str>) -> bool {
    let runbook = runbook_url.and_then(runbook_name);
    runbook.is_some_and(|runbook| Some(runbook.trim_end_matches(".md")) == name)
}
