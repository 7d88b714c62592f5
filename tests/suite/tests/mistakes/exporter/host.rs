//! Runs the exporter as its unit or its pod does, in a root folder of its own. Only its address
//! differs.

use std::fs::{self, Permissions};
use std::os::unix::fs::{PermissionsExt as _, chown};
use std::path::PathBuf;

use anyhow::{Context, Result};
use gjallarhorn_rig::http;
use gjallarhorn_rig::place::{checkout, free_port, program, temporary};
use gjallarhorn_rig::process::{Program, Running};
use gjallarhorn_rig::wait::DEFAULT_TIMEOUT;
use gjallarhorn_suite::tree;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::home_cluster::installation::{Installation, Layout};
use crate::home_cluster::{items, text};

pub(super) const FILE: &str = "/etc/gjallarhorn/exporter.yaml";
pub(super) const SECRET: &str = "/etc/gjallarhorn/secrets/pings/key";
const BACKUP: &str = "backup:\n  pings: {key-file: /etc/gjallarhorn/secrets/pings/key}\n  targets:\n    photos: {runs: {}}\n";
const NOBODY: u32 = 65534;
/// Its arguments are the program, a user, the capabilities to drop, and what that user runs.
const ENTER: &str = r#"
for path in /usr /lib /lib64; do mkdir -p ".$path" && mount --rbind $path ".$path"; done
touch program && mount --bind "$1" program
exec /usr/sbin/chroot . /usr/bin/setpriv --reuid="$2" --regid="$2" --clear-groups --bounding-set="$3" env -i "${@:4}"
"#;

/// How the exporter is installed.
#[derive(Clone)]
pub(super) struct Installed {
    pub(super) configuration: String,
    /// Those after the verb.
    flags: Vec<String>,
    variables: Vec<String>,
    user: u32,
    /// The folders that it may write, and that outlast it.
    lasting: Vec<String>,
    /// With the package, a person runs `check` with sudo.
    has_sudo: bool,
}

impl Installed {
    pub(super) fn package() -> Result<Installed> {
        let unit = tree::read(&checkout().join("deploy/systemd/gjallarhorn-exporter.service"))?;
        let value = |key: &str| {
            let found = unit.lines().find_map(|line| line.strip_prefix(key));
            found.with_context(|| format!("the unit has no {key}"))
        };
        let flags = value("ExecStart=/usr/bin/gjallarhorn-exporter serve")?.split_whitespace();
        let state = format!("/var/lib/{}", value("StateDirectory=")?);
        Ok(Installed {
            configuration: tree::read(&checkout().join("deploy/debian/exporter.yaml"))? + BACKUP,
            flags: flags.map(str::to_owned).collect(),
            variables: vec![format!("STATE_DIRECTORY={state}")],
            user: NOBODY,
            lasting: vec![state],
            has_sudo: true,
        })
    }

    /// The pod of a component. Only that for backups can mount a Secret of the user.
    pub(super) fn pod(component: &str) -> Result<Installed> {
        let file: Value = yaml_serde::from_str(BACKUP)?;
        Installed::pod_with(component, &file["backup"])
    }

    /// The same with this value of `backup.config`.
    pub(super) fn pod_with(component: &str, backup: &Value) -> Result<Installed> {
        let values = json!({
            "exporter": {"config": {"backup": {"targets": backup["targets"]}}},
            // With the default name, the middle of its file is the end of a line. Such a cut looks
            // like an edit, and is applied.
            "quorum": {"cluster": "home"},
            "backup": {"config": backup, "secrets": ["pings"]},
        });
        let installation = Installation::render(Layout::HouseRules, None, &values)?;
        let mut pods = installation.pods(1, 1)?.into_iter();
        let spec = pods
            .find(|pod| pod.component == component)
            .context("no pod")?
            .spec;
        let container = &spec["containers"][0];
        let volume =
            |mount: &Value| items(&spec["volumes"]).find(|one| one["name"] == mount["name"]);
        let mut mounts = items(&container["volumeMounts"]);
        let file = mounts
            .find(|mount| mount["mountPath"] == FILE)
            .context("no file")?;
        let files =
            installation.config_map(&volume(file).context("no volume")?["configMap"]["name"])?;
        let lasting = items(&container["volumeMounts"])
            .filter(|mount| mount["readOnly"] != true)
            .filter(|mount| volume(mount).is_some_and(|one| one.get("emptyDir").is_none()));
        Ok(Installed {
            configuration: text(&files[text(&file["subPath"])]).to_owned(),
            flags: items(&container["args"])
                .skip(1)
                .map(|one| text(one).to_owned())
                .collect(),
            // The only variable is the name of the node.
            variables: items(&container["env"])
                .map(|one| format!("{}=pi", text(&one["name"])))
                .collect(),
            user: serde_json::from_value(spec["securityContext"]["runAsUser"].clone())?,
            lasting: lasting
                .map(|mount| text(&mount["mountPath"]).to_owned())
                .collect(),
            has_sudo: false,
        })
    }

    pub(super) fn names_secret(&self) -> bool {
        self.configuration.contains(SECRET)
    }
}

pub(super) struct Host {
    pub(super) port: u16,
    running: Option<Running>,
    installed: Installed,
    root: TempDir,
}

impl Host {
    pub(super) fn start(installed: &Installed) -> Result<Host> {
        let mut host = Host {
            port: free_port()?,
            running: None,
            installed: installed.clone(),
            root: temporary()?,
        };
        fs::set_permissions(host.root.path(), Permissions::from_mode(0o755))?;
        fs::create_dir_all(host.path(SECRET).parent().context("no folder")?)?;
        fs::write(host.path(SECRET), "0123456789abcdef")?;
        fs::write(host.path(FILE), &installed.configuration)?;
        for folder in &installed.lasting {
            fs::create_dir_all(host.path(folder))?;
            chown(host.path(folder), Some(installed.user), None)?;
        }
        host.restart()?;
        Ok(host)
    }

    /// Where a file of the host is for the test.
    pub(super) fn path(&self, path: &str) -> PathBuf {
        self.root.path().join(path.trim_start_matches('/'))
    }

    pub(super) fn restart(&mut self) -> Result<()> {
        if let Some(mut running) = self.running.take() {
            running.terminate(DEFAULT_TIMEOUT)?;
        }
        let ready = self.url("/-/ready");
        let running = self.program("serve", false)?.start()?;
        self.running
            .insert(running)
            .wait_for_http(&ready, 200, DEFAULT_TIMEOUT)
    }

    /// Whether `check` passes, and what it says.
    pub(super) fn check(&self) -> Result<(bool, String)> {
        let mut check = self.program("check", self.installed.has_sudo)?.start()?;
        Ok((check.ended(DEFAULT_TIMEOUT)?.success(), check.log()))
    }

    /// The hash of the configuration in force, and the series that come of it.
    pub(super) fn watched(&self) -> Result<Vec<String>> {
        let status: Value = serde_json::from_slice(&http::get(&self.url("/v1/status"))?.body)?;
        let mut lines = self.series(&["gjallarhorn_role_expected{", "backup_target_info{"])?;
        lines.push(status["configuration"]["hash"].to_string());
        Ok(lines)
    }

    /// Whether it reports that it cannot use its file or its secret.
    pub(super) fn is_faulty(&self) -> Result<bool> {
        let faults = [
            "gjallarhorn_config_refused 1",
            r#"gjallarhorn_source_up{role="backup",source="pings",item=""} 0"#,
        ];
        Ok(!self.series(&faults)?.is_empty())
    }

    pub(super) fn log(&self) -> String {
        self.running.as_ref().map(Running::log).unwrap_or_default()
    }

    fn series(&self, starts: &[&str]) -> Result<Vec<String>> {
        let page = http::get(&self.url("/metrics"))?.text();
        let is_meant = |line: &&str| starts.iter().any(|start| line.starts_with(start));
        Ok(page.lines().filter(is_meant).map(str::to_owned).collect())
    }

    fn url(&self, path: &str) -> String {
        format!("http://127.0.0.1:{}{path}", self.port)
    }

    /// Neither the unit nor a pod gives it a capability.
    fn program(&self, verb: &str, with_sudo: bool) -> Result<Program> {
        let (user, capabilities) = if with_sudo {
            (0, "-sys_module")
        } else {
            (self.installed.user, "-all")
        };
        Ok(Program::new(verb, "unshare")
            .within(self.root.path())
            .args(["--mount", "bash", "-ec", ENTER, "bash"])
            .arg(program("gjallarhorn-exporter")?)
            .args([&user.to_string(), capabilities])
            .args(&self.installed.variables)
            .args(["/program", verb])
            .args(&self.installed.flags)
            .arg(format!("--web.listen-address=127.0.0.1:{}", self.port)))
    }
}
