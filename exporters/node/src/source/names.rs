//! Reads the names of the host and its machine-id.

use gjallarhorn_host::root::{Entry, Root, absent_is};
use gjallarhorn_service::{Failure, FailureKind};

use super::kernel::malformed;
use crate::parse::{Malformed, kubelet, machine_id, names};

/// The largest file with one word.
const WORD_LIMIT: usize = 4096;
/// The largest file of arguments, or certificate.
const ARGUMENTS_LIMIT: usize = 64 * 1024;
/// The arguments of MicroK8s' kubelet.
pub(crate) const KUBELET: &str = "var/snap/microk8s/current/args/kubelet";
/// Its certificate.
pub(crate) const CERTIFICATE: &str = "var/snap/microk8s/current/certs/kubelet.crt";
/// The data folder of every other kubelet.
const KUBELET_FOLDER: &str = "var/lib/kubelet";

/// The names, each of which may have failed.
#[derive(Debug)]
pub(crate) struct Names {
    /// The name in `/etc/hostname`.
    pub file: Result<String, Failure>,
    /// Where the name of the Kubernetes node comes from; `None` if this host does not look like a
    /// node.
    pub node: Result<Option<Node>, Failure>,
    /// Whether this host is a Kubernetes node: its name is configured, or there is a kubelet.
    pub is_node: Result<bool, Failure>,
    /// The short hash of the machine-id.
    pub machine_id: Result<String, Failure>,
}

/// Where the name of a Kubernetes node comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Node {
    /// The configuration of this exporter.
    Configured(String),
    /// The arguments of the kubelet.
    Overridden(String),
    /// The hostname in lower case, which the kubelet uses by default.
    Hostname,
    /// The certificate that the kubelet got when it was installed or has joined. It keeps this name
    /// when the host is renamed.
    Joined(String),
    /// Both the configuration and the arguments of the kubelet, so it may differ from the hostname
    /// on purpose.
    Intended(String),
}

impl Names {
    /// Reads all names. `configured` is the name of the node in the configuration.
    #[must_use]
    pub(crate) fn read(root: &Root, configured: Option<&str>) -> Names {
        Names {
            file: file(root),
            node: node(root, configured),
            is_node: is_node(root, configured),
            machine_id: machine_id(root),
        }
    }
}

fn file(root: &Root) -> Result<String, Failure> {
    root.is_of_host()?;
    let path = "etc/hostname";
    let text = root.text(path, WORD_LIMIT)?;
    let name =
        names::of_file(&text).ok_or_else(|| malformed(path, Malformed::new("a name", &text)))?;
    Ok(name.to_owned())
}

fn node(root: &Root, configured: Option<&str>) -> Result<Option<Node>, Failure> {
    let Some(name) = configured else {
        return of_kubelet(root);
    };
    Ok(Some(match of_kubelet(root) {
        // The kubelet registers its name in lower case.
        Ok(Some(Node::Overridden(own))) if own.eq_ignore_ascii_case(name) => {
            Node::Intended(own.to_lowercase())
        }
        _ => Node::Configured(name.to_owned()),
    }))
}

/// The name in the files of MicroK8s.
fn of_kubelet(root: &Root) -> Result<Option<Node>, Failure> {
    root.is_of_host()?;
    let text = |path| absent_is(None, root.text(path, ARGUMENTS_LIMIT).map(Some));
    let Some(arguments) = text(KUBELET)? else {
        return Ok(None);
    };
    if let Some(name) =
        kubelet::hostname_override(&arguments).map_err(|error| malformed(KUBELET, error))?
    {
        return Ok(Some(Node::Overridden(name)));
    }
    let joined = text(CERTIFICATE)?
        .map(|pem| kubelet::joined_name(&pem))
        .transpose();
    Ok(Some(
        joined
            .map_err(|error| malformed(CERTIFICATE, error))?
            .flatten()
            .map_or(Node::Hostname, Node::Joined),
    ))
}

fn is_node(root: &Root, configured: Option<&str>) -> Result<bool, Failure> {
    if configured.is_some() {
        return Ok(true);
    }
    root.is_of_host()?;
    Ok(is_there(root, KUBELET)? || is_there(root, KUBELET_FOLDER)?)
}

/// Whether a file exists, also if it cannot be accessed: only root can read the arguments of the
/// kubelet in MicroK8s.
fn is_there(root: &Root, path: &str) -> Result<bool, Failure> {
    match root.entry(path) {
        Ok(entry) => Ok(entry != Entry::Absent),
        Err(failure) if failure.kind == FailureKind::Denied => Ok(true),
        Err(failure) => Err(failure),
    }
}

fn machine_id(root: &Root) -> Result<String, Failure> {
    root.is_of_host()?;
    let path = "etc/machine-id";
    machine_id::short_hash(&root.text(path, WORD_LIMIT)?).map_err(|error| malformed(path, error))
}
