//! `make release` against a registry with TLS and a login. Hosts with the last release then upgrade
//! from its apt source.

use std::time::Duration;

use gjallarhorn_rig::debian::{self, Debian, NETWORK};
use gjallarhorn_rig::namespaces::Namespaces;
use gjallarhorn_rig::peer::{Package, given, provide};
use gjallarhorn_rig::process::Running;
use gjallarhorn_suite::runbook::section;

use super::*;

const VERSION: &str = env!("CARGO_PKG_VERSION");
/// The first build of the static programs.
const BUILD: Duration = Duration::from_secs(3600);
/// The user `owner` with the password `secret`.
const USERS: &str = "owner:$2y$04$a0S5fbHig2xK3pijCi.wQuhve6YSyXgh1C75FL3b1dXUFWOuuScRy";

/// Serves the files of a release as GitHub does: by a redirect, and without directories.
const GITHUB: &str = r#"
import http.server, re, sys
class Handler(http.server.SimpleHTTPRequestHandler):
    def do_GET(self):
        if self.path.endswith("?signed"):
            return super().do_GET()
        name = re.fullmatch("/Owner/gjallarhorn/releases/latest/download/([^/]+)", self.path)
        if not name:
            return self.send_error(404)
        self.send_response(302)
        self.send_header("Location", f"/{name[1]}?signed")
        self.end_headers()
server = http.server.ThreadingHTTPServer((sys.argv[1], 80), Handler)
print("ready", flush=True)
server.serve_forever()
"#;

/// A line of shell in the network of the hosts, where [`NETWORK`]`.1` plays GitHub.
fn shell(switch: &Namespaces, line: &str, folder: &Path) -> Program {
    let in_folder = switch.program("bash", "env").arg("--chdir").arg(folder);
    in_folder.args(["bash", "-euo", "pipefail", "-c", line])
}

/// It is not on loopback, because Helm uses no TLS there.
fn start_registry(switch: &Namespaces, folder: &Path) -> Result<Running> {
    write(&folder.join("users"), USERS)?;
    let config = format!(
        "{{version: 0.1, storage: {{filesystem: {{rootdirectory: stored}}}},
          auth: {{htpasswd: {{realm: test, path: users}}}},
          http: {{addr: '{NETWORK}.1:443', tls: {{certificate: certificate.pem, key: key.pem}}}}}}"
    );
    write(&folder.join("registry.yaml"), &config)?;
    let serve =
        format!(
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=registry \
           -addext subjectAltName=IP:{NETWORK}.1 -keyout key.pem -out certificate.pem
         exec '{}' serve registry.yaml",
        Package::unpack("docker-registry")?.file("bin/docker-registry").display()
    );
    let mut registry = shell(switch, &serve, folder).start()?;
    registry.wait_for_line("listening on", DEFAULT_TIMEOUT)?;
    Ok(registry)
}

/// Makes a key with the commands of `CONTRIBUTING.md`.
fn signing_key(switch: &Namespaces, folder: &Path) -> Result<String> {
    let page = tree::read(&checkout().join("CONTRIBUTING.md"))?;
    let commands = section(&page, "## Releases")
        .context("no commands")?
        .join("\n");
    let commands = commands.replace(
        "| gh secret set APT_SIGNING_KEY",
        ">key.asc; gpgconf --kill gpg-agent",
    );
    shell(switch, &commands, folder)
        .env("GNUPGHOME", folder)
        .run(DEFAULT_TIMEOUT)?;
    tree::read(&folder.join("key.asc"))
}

/// The chart in the registry names images that are there for both architectures.
fn check_registry(switch: &Namespaces, folder: &Path) -> Result<()> {
    let registry = format!("{NETWORK}.1");
    let helm = provide("conda.sh", &["which", "helm"])?;
    let script = format!(
        r#"skopeo login --username owner --password secret {registry} >/dev/null
           '{helm}' template oci://{registry}/owner/gjallarhorn --version {VERSION} 2>/dev/null | sed -n 's/^ *image: //p' | sort -u |
             while read -r image; do
               echo "$image" $(skopeo inspect --raw "docker://$image" | grep -o '"architecture":"[^"]*' | cut -d'"' -f4)
             done"#
    );
    let found = shell(switch, &script, folder)
        .env("SSL_CERT_FILE", folder.join("certificate.pem"))
        .env("REGISTRY_AUTH_FILE", folder.join("login.json"))
        .env("HELM_REGISTRY_CONFIG", folder.join("login.json"))
        .run(DEFAULT_TIMEOUT)?;
    let expected =
        [EXPORTER, ROUTER].map(|name| format!("{registry}/owner/{name}:{VERSION} amd64 arm64"));
    assert_eq!(Vec::from_iter(found.lines()), expected);
    Ok(())
}

fn upgrade(host: &Debian, old: &[PathBuf]) -> Result<()> {
    old.iter()
        .try_for_each(|package| host.put(package, "/root/old"))?;
    host.shell("apt-get update; apt-get install --yes --no-install-recommends ./old/*.deb")?;
    let page = tree::read(&checkout().join("docs/install.md"))?;
    let commands = section(&page, "### From a release")
        .context("no commands")?
        .join("\n");
    let said = host.shell(&commands.replace(
        "https://github.com/OWNER",
        &format!("http://{NETWORK}.1/Owner"),
    ))?;
    ensure!(!said.contains("W: ") && !said.contains("Warning"), "{said}");
    host.shell("apt upgrade --yes")?;
    for port in [19134, 19193] {
        let running = format!(
            "curl --silent localhost:{port}/metrics | grep 'build_info.*version=.{VERSION}'"
        );
        until("the new service", DEFAULT_TIMEOUT, || {
            host.shell(&running).ok()
        })?;
    }
    Ok(())
}

fn upgrade_hosts(switch: &Namespaces, files: &Path) -> Result<()> {
    let serve = switch.program("github", "env").arg("--chdir").arg(files);
    let mut github = serve
        .args(["python3", "-c", GITHUB, &format!("{NETWORK}.1")])
        .start()?;
    github.wait_for_line("ready", DEFAULT_TIMEOUT)?;
    let last = Path::new(&given("GJALLARHORN_RELEASES")?).join(LAST_RELEASE);
    let dist = temporary()?;
    let old = packages::pack(&last.join("bin"), &last, dist.path())?;
    let hosts = [
        Debian::boot("bookworm", "pi-1", 2, switch)?,
        Debian::boot("trixie", "pi-2", 3, switch)?,
    ];
    hosts.iter().try_for_each(|host| upgrade(host, &old))?;

    shell(switch, "sed -i s/Gjallarhorn/Somebody/ InRelease", files).run(DEFAULT_TIMEOUT)?;
    for host in &hosts {
        let said = host.shell("rm /var/lib/apt/lists/*InRelease; ! apt-get update")?;
        ensure!(said.contains("is not signed"), "{said}");
    }
    Ok(())
}

#[test]
#[ignore = "needs root and GJALLARHORN_RELEASES, and builds the static programs"]
fn a_tag_pushes_all_and_hosts_upgrade_from_its_apt_source() -> Result<()> {
    let temporary = temporary()?;
    let folder = temporary.path();
    let home = format!("http://{NETWORK}.1/Owner/gjallarhorn");
    // That network leads nowhere, so all downloads come first.
    provide("conda.sh", &["which", "helm"])?;
    let build = Program::new("make", "make")
        .arg("package")
        .within(&checkout());
    build.env("GJALLARHORN_HOME", &home).run(BUILD)?;
    let switch = debian::switch()?;
    let _registry = start_registry(&switch, folder)?;
    let key = signing_key(&switch, folder)?;
    let release = |tag: &str, password: &str| {
        shell(&switch, "make release", &checkout())
            .env("TAG", tag)
            .env("REGISTRY", format!("{NETWORK}.1/Owner"))
            .env("REGISTRY_USER", "owner")
            .env("REGISTRY_PASSWORD", password)
            .env("SSL_CERT_FILE", folder.join("certificate.pem"))
            .env("APT_SIGNING_KEY", &key)
            .env("GJALLARHORN_HOME", &home)
            .run(BUILD)
    };
    let files = checkout().join("dist/release");
    let tag = format!("v{VERSION}");
    for (tag, password, reason) in [
        ("v0.3.1", "secret", "The tag is v0.3.1"),
        (&tag, "wrong", "Cannot log in"),
    ] {
        let refusal = release(tag, password).err().context("it was not refused")?;
        ensure!(format!("{refusal:#}").contains(reason), "{refusal:#}");
        ensure!(
            !files.exists() && !folder.join("stored").exists(),
            "{reason}, but there is a release"
        );
    }
    let said = release(&tag, "secret")?;
    ensure!(!said.contains("PRIVATE KEY"), "{said}");
    check_registry(&switch, folder)?;

    let checked = shell(&switch, "sha256sum --check SHA256SUMS", &files).run(DEFAULT_TIMEOUT)?;
    assert_eq!(
        checked.lines().count() + 1,
        tree::files(&files, "")?.len(),
        "{checked}"
    );
    ensure!(
        checked.contains(&format!("gjallarhorn-{VERSION}.tgz: OK")),
        "{checked}"
    );
    let notes = tree::read(&checkout().join("dist/release-notes.md"))?;
    ensure!(notes.len() > 100 && !notes.contains("\n## "), "{notes}");

    copy(&files, &folder.join("attached"))?;
    upgrade_hosts(&switch, &folder.join("attached"))
}
