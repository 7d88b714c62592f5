//! `explain` asks the running service, also if that has TLS and users.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;

use crate::program::{Ran, Service, run};

/// The hash of `word`.
const USERS: &str =
    "basic_auth_users: {anna: $2y$10$abcdefghijklmnopqrstuuuxvkI.bv8zQF4L5hMGC3sj1GrLs.XsC}\n";

fn write(folder: &Path, name: &str, content: &str) -> String {
    let path = folder.join(name);
    fs::write(&path, content).expect("written");
    fs::set_permissions(&path, fs::Permissions::from_mode(0o600)).expect("private");
    path.display().to_string()
}

/// The part of a web configuration for a new certificate, which is not for the address that is
/// asked.
fn tls(folder: &Path, name: &str) -> String {
    let made = rcgen::generate_simple_self_signed(["odin".to_owned()]).expect("a certificate");
    let certificate = write(folder, &format!("{name}.pem"), &made.cert.pem());
    let key = write(
        folder,
        &format!("{name}.key"),
        &made.signing_key.serialize_pem(),
    );
    format!("tls_server_config: {{cert_file: {certificate}, key_file: {key}}}\n")
}

/// Runs `explain node` beside a service. Each has its own web configuration.
fn explain(folder: &Path, served: &str, known: &str, credentials: Option<&str>) -> Ran {
    let root = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../node/fixtures/names-disagree"
    );
    let service = Service::start(&[
        "--role=node",
        "--root",
        root,
        "--web.config.file",
        &write(folder, "served", served),
    ]);
    let config = credentials.map(|pair| {
        format!(
            "quorum: {{exporters: {{credentials-file: {}}}}}",
            write(folder, "pair", pair)
        )
    });
    let (config, known) = (
        write(folder, "config", &config.unwrap_or_default()),
        write(folder, "known", known),
    );
    let address = service.address.to_string();
    run(&[
        "explain",
        "node",
        "--web.listen-address",
        &address,
        "--web.config.file",
        &known,
        "--config",
        &config,
    ])
}

#[test]
fn the_service_is_asked_with_its_certificate_and_a_password() {
    let folder = tempfile::tempdir().expect("a folder");
    let tls = tls(folder.path(), "odin");
    for web in ["{}", &tls, USERS, &format!("{tls}{USERS}")] {
        let ran = explain(folder.path(), web, web, Some("anna:word\n"));
        assert!(
            ran.out.starts_with("(from the service at 127.0.0.1:") && ran.err.is_empty(),
            "{web}{}",
            ran.err
        );
    }
}

#[test]
fn a_service_that_cannot_be_asked_is_not_passed_over_in_silence() {
    let folder = tempfile::tempdir().expect("a folder");
    let (own, other) = (
        tls(folder.path(), "odin") + USERS,
        tls(folder.path(), "other") + USERS,
    );
    for (served, known, credentials, why) in [
        (&*own, &*own, None, "it asks for a password"),
        (&own, &own, Some("anna:wrong"), "it refuses the password"),
        (
            &own,
            "{}",
            Some("anna:word"),
            "Name its file with --web.config.file",
        ),
        (&other, &own, Some("anna:word"), ": tls: "),
        (
            USERS,
            &own,
            Some("anna:word"),
            "Name its file with --web.config.file",
        ),
    ] {
        let ran = explain(folder.path(), served, known, credentials);
        assert!(
            ran.err.contains("cannot ask the service at 127.0.0.1:") && ran.err.contains(why),
            "{why}: {}",
            ran.err
        );
        assert!(
            !ran.out.contains("from the service") && ran.out.contains("Swap"),
            "{}",
            ran.out
        );
    }
}
