//! The secrets with which the Alertmanagers of a pair know each other and their clients. All follow
//! from the router's token, which both machines have, so nothing else has to be copied.

use anyhow::{Context, Result};
use gjallarhorn_setup::disk;
use gjallarhorn_setup::yaml::{self, quoted};
use rcgen::{BasicConstraints, CertificateParams, DnType, IsCa, Issuer, KeyPair};
use sha2::{Digest as _, Sha256};

use super::daemon::Daemon;
use super::pair_access::USER;
use super::{File, Reader};

/// The files beside the configuration of a server: its copy of the token, `--web.config.file` and
/// `--cluster.tls-config`.
pub(super) const TOKEN: &str = "gjallarhorn-token";
pub(super) const USERS: &str = "gjallarhorn-users.yml";
pub(super) const CLUSTER_TLS: &str = "gjallarhorn-cluster.yml";
/// The name in the certificate of both members.
const MEMBER: &str = "gjallarhorn-pair";
/// The token is random, so a slower hash would protect nothing.
const BCRYPT_COST: u32 = 6;
/// What precedes the 32 bytes of an Ed25519 key in PKCS #8 (RFC 8410, section 10.3).
const PKCS8: [u8; 16] = [
    0x30, 0x2e, 2, 1, 0, 0x30, 5, 6, 3, 0x2b, 0x65, 0x70, 4, 0x22, 4, 0x20,
];

/// The password for Prometheus, and its hash for Alertmanager.
pub(super) fn passwords(
    prometheus: &Daemon,
    alertmanager: &Daemon,
    token: &str,
) -> Result<[File; 2]> {
    let path = alertmanager.beside(USERS);
    let is_current = |text: &String| {
        let tree = yaml::tree(text).unwrap_or_default();
        tree["basic_auth_users"][USER]
            .as_str()
            .is_some_and(|hash| bcrypt::verify(token, hash).unwrap_or(false))
    };
    let users = match disk::read(&path)?.filter(is_current) {
        Some(text) => text,
        None => format!(
            "basic_auth_users:\n  {USER}: {}",
            quoted(&bcrypt::hash(token, BCRYPT_COST)?)
        ),
    };
    Ok([
        File::secret(
            &prometheus.beside(TOKEN),
            Reader::Prometheus,
            "a copy of the token",
            token,
            prometheus.group,
        )?,
        File::secret(
            &path,
            Reader::Alertmanager,
            "Alertmanager's password",
            users.trim_end(),
            alertmanager.group,
        )?,
    ])
}

/// Mutual TLS for the cluster: whoever can join it can create silences.
pub(super) fn certificates(alertmanager: &Daemon, token: &str) -> Result<[File; 3]> {
    let (authority, member) =
        pems(token).context("make the certificates of Alertmanager's cluster")?;
    let paths = ["gjallarhorn-cluster-ca.pem", "gjallarhorn-cluster.pem"]
        .map(|name| alertmanager.beside(name));
    let [ca, own] = paths
        .each_ref()
        .map(|path| quoted(&path.display().to_string()));
    let settings = format!(
        "tls_server_config: {{cert_file: {own}, key_file: {own}, client_ca_file: {ca}, client_auth_type: RequireAndVerifyClientCert}}\n\
         tls_client_config: {{cert_file: {own}, key_file: {own}, ca_file: {ca}, server_name: {MEMBER}}}"
    );
    let file = |path, text: &str| {
        let about = "TLS for Alertmanager's cluster";
        File::secret(
            path,
            Reader::AlertmanagerFlags,
            about,
            text.trim_end(),
            alertmanager.group,
        )
    };
    Ok([
        file(&paths[0], &authority)?,
        file(&paths[1], &member)?,
        file(&alertmanager.beside(CLUSTER_TLS), &settings)?,
    ])
}

/// The certificate of the authority, and that of a member with its key. They are valid from 1975 to
/// 4096, so also with a wrong clock.
fn pems(token: &str) -> Result<(String, String), rcgen::Error> {
    let key = |purpose: &str| {
        let seed = Sha256::digest(format!("gjallarhorn cluster {purpose}\n{token}"));
        KeyPair::try_from([&PKCS8[..], &seed[..]].concat())
    };
    let (authority_key, member_key) = (key("authority")?, key("member")?);
    let mut authority = CertificateParams::default();
    authority
        .distinguished_name
        .push(DnType::CommonName, "Gjallarhorn");
    authority.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    let mut member = CertificateParams::new([MEMBER.to_owned()])?;
    member.distinguished_name.push(DnType::CommonName, MEMBER);
    let signed = member.signed_by(
        &member_key,
        &Issuer::from_params(&authority, &authority_key),
    )?;
    Ok((
        authority.self_signed(&authority_key)?.pem(),
        signed.pem() + &member_key.serialize_pem(),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_certificates_depend_on_the_token_and_on_nothing_else() {
        assert_eq!(pems("one").unwrap(), pems("one").unwrap());
        let (one, other) = (pems("one").unwrap(), pems("other").unwrap());
        assert!(one.0 != other.0 && one.1 != other.1);
    }
}
