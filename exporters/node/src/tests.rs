//! Creates the files of a machine for a test.

use std::fs;
use std::path::{Path, PathBuf};

use gjallarhorn_host::testing::put;

/// The files of a machine in a temporary folder.
pub(crate) struct Machine {
    folder: tempfile::TempDir,
}

impl Machine {
    /// A machine with these files, and with `/usr/lib` and `/etc`. A content that starts with `-> `
    /// is a link.
    pub(crate) fn with(files: &[(&str, &str)]) -> Machine {
        let machine = Machine {
            folder: tempfile::tempdir().unwrap(),
        };
        for folder in ["etc", "usr/lib/systemd", "run/systemd"] {
            fs::create_dir_all(machine.path().join(folder)).unwrap();
        }
        files
            .iter()
            .for_each(|(path, content)| machine.put(path, content));
        machine
    }

    /// Its root.
    pub(crate) fn path(&self) -> &Path {
        self.folder.path()
    }

    /// Writes a file or a link, and replaces an existing one.
    pub(crate) fn put(&self, path: &str, content: &str) {
        put(self.path(), path, content).unwrap();
    }

    /// Removes a file.
    pub(crate) fn drop(&self, path: &str) {
        fs::remove_file(self.path().join(path)).unwrap();
    }
}

/// The root of a recorded machine.
pub(crate) fn recorded(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("fixtures")
        .join(name)
}

/// A certificate with this common name.
pub(crate) fn certificate(name: &str) -> String {
    let mut params = rcgen::CertificateParams::default();
    params
        .distinguished_name
        .push(rcgen::DnType::CommonName, name);
    params
        .distinguished_name
        .push(rcgen::DnType::OrganizationName, "system:nodes");
    params
        .self_signed(&rcgen::KeyPair::generate().unwrap())
        .unwrap()
        .pem()
}
