//! The arguments of MicroK8s' kubelet (`$SNAP_DATA/args/kubelet`), one in each line, and its
//! certificate.

use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;
use x509_cert::Certificate;
use x509_cert::der::Decode as _;

use super::Malformed;

/// The common name of a kubelet is this and the name of its node (`create_user_certificates` in
/// MicroK8s' `utils.sh`).
pub(crate) const NODE: &str = "system:node:";
/// A recording has this and the common name in place of the certificate.
pub(crate) const RECORDED: &str = "CN=";

/// The name with which the node was installed or has joined; `None` if the certificate has another
/// kind of name, as before MicroK8s 1.28.
///
/// # Errors
/// It is not a certificate. The error does not quote the file.
pub fn joined_name(pem: &str) -> Result<Option<String>, Malformed> {
    let of_node = |name: &str| {
        name.strip_prefix(NODE)
            .filter(|name| !name.is_empty())
            .map(str::to_owned)
    };
    if let Some(name) = pem.strip_prefix(RECORDED) {
        return Ok(name.lines().next().and_then(of_node));
    }
    let der = CertificateDer::from_pem_slice(pem.as_bytes()).ok();
    let certificate = der.and_then(|der| Certificate::from_der(&der).ok());
    let certificate =
        certificate.ok_or_else(|| Malformed::new("a certificate", "something else"))?;
    let name = certificate
        .tbs_certificate()
        .subject()
        .common_name()
        .ok()
        .flatten();
    Ok(name.and_then(|name| of_node(&name.value())))
}

/// The name of the node in `--hostname-override`; `None` if there is no such argument.
///
/// # Errors
/// The value is empty, or a shell variable whose value is unknown here.
pub fn hostname_override(text: &str) -> Result<Option<String>, Malformed> {
    let lines = text
        .lines()
        .map(str::trim)
        .filter(|line| !line.starts_with('#'));
    let mut values = lines.filter_map(|line| {
        line.strip_prefix("--hostname-override")?
            .strip_prefix(['=', ' '])
    });
    let Some(value) = values.next_back() else {
        return Ok(None);
    };
    let name = value.trim().trim_matches(['"', '\'']);
    if name.is_empty() || name.contains(['$', '`']) {
        return Err(Malformed::new("a name behind --hostname-override", value));
    }
    Ok(Some(name.to_owned()))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;
    use crate::tests::certificate;

    #[test]
    fn the_joined_name_is_in_the_subject() {
        assert_eq!(
            joined_name(&certificate("system:node:pi-2")),
            Ok(Some("pi-2".to_owned()))
        );
        assert_eq!(joined_name(&certificate("pi-2@1790000000")), Ok(None));
        for text in [
            "",
            "secret",
            "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n",
        ] {
            assert_eq!(joined_name(text).unwrap_err().found, "something else");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: 64, ..ProptestConfig::default() })]

        #[test]
        fn a_cut_certificate_gives_its_name_or_an_error(name in "[a-z0-9.-]{1,40}", cut in 0_usize..700) {
            let pem = certificate(&format!("system:node:{name}"));
            prop_assert_eq!(joined_name(&pem), Ok(Some(name.clone())));
            prop_assert!(joined_name(&pem[..cut.min(pem.len())]).ok().is_none_or(|found| found == Some(name)));
        }
    }

    #[test]
    fn the_last_override_counts() {
        let defaults =
            "--kubeconfig=${SNAP_DATA}/credentials/kubelet.config\n--fail-swap-on=false\n";
        assert_eq!(hostname_override(defaults), Ok(None));
        for (line, name) in [
            ("--hostname-override=odrerir", "odrerir"),
            ("--hostname-override \"odrerir\"", "odrerir"),
            (
                "--hostname-override=old\n  --hostname-override=Odrerir ",
                "Odrerir",
            ),
            ("#--hostname-override=old\n--hostname-override=new", "new"),
        ] {
            assert_eq!(
                hostname_override(&format!("{defaults}{line}\n")),
                Ok(Some(name.to_owned())),
                "{line}"
            );
        }
        assert_eq!(hostname_override("--hostname-overrides=x\n"), Ok(None));
    }

    #[test]
    fn a_variable_is_not_a_name() {
        for line in [
            "--hostname-override=",
            "--hostname-override=$(hostname)",
            "--hostname-override=\"\"",
        ] {
            assert!(hostname_override(line).is_err(), "{line}");
        }
    }
}
