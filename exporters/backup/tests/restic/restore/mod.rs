//! The exporter calls a claim covered only if `restic restore` brings back every file of it.

#![expect(clippy::print_stdout, reason = "a person reads the counts")]

use std::collections::BTreeSet;
use std::ops::Range;

use gjallarhorn_rig::minio::{ADMINISTRATOR, Minio};
use gjallarhorn_rig::place::program;
use gjallarhorn_rig::rclone::Rclone;
use serde_json::json;

use super::*;

mod house;

use house::{House, pick};

impl House {
    /// Runs shell commands in its folder, with its file systems mounted.
    fn shell(&self, commands: &str) -> String {
        let mut shell = Command::new("unshare");
        shell.args([
            "--map-root-user",
            "--mount",
            "bash",
            "-ec",
            &format!("{}{commands}", self.mounts),
        ]);
        shell
            .current_dir(self.repository.0.path())
            .env("top", self.repository.0.path());
        shell
            .env("restic", checkout().join("tests/rig/restic/restic.sh"))
            .env("RESTIC_PASSWORD", PASSWORD);
        shell
            .env("RESTIC_REPOSITORY", self.repository.path("r"))
            .env("RESTIC_CACHE_DIR", self.repository.path("cache"));
        let output = shell.output().unwrap();
        assert!(
            output.status.success(),
            "{commands}\n{}",
            String::from_utf8_lossy(&output.stderr)
        );
        String::from_utf8(output.stdout).unwrap()
    }

    /// Writes the lists of an API server into a folder.
    fn list_claims(&self, folder: &Path) {
        let (mut claims, mut volumes) = (Vec::new(), Vec::new());
        for (number, claim) in self.claims.iter().enumerate() {
            let metadata = json!({"name": format!("c{number}"), "namespace": "home", "creationTimestamp": "2020-01-01T00:00:00Z"});
            let on_odin = json!([{"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["odin"]}]}]);
            let spec = json!({"hostPath": {"path": claim.path}, "nodeAffinity": {"required": {"nodeSelectorTerms": on_odin}}});
            claims.push(json!({"metadata": metadata, "spec": {"volumeName": metadata["name"]}}));
            volumes.push(json!({"metadata": metadata, "spec": spec}));
        }
        fs::create_dir_all(folder.join("api/v1")).unwrap();
        for (name, items) in [
            ("persistentvolumeclaims", claims),
            ("persistentvolumes", volumes),
        ] {
            fs::write(
                folder.join("api/v1").join(name),
                json!({"items": items}).to_string(),
            )
            .unwrap();
        }
    }

    /// The page of an exporter that reads the repository at `address`, and whether its limit is
    /// low.
    fn page(&mut self, exporter: &Path, api: &str, address: &str) -> (String, bool) {
        // The lower ones end a walk early, or are too low for the index.
        let limits = match address.starts_with('/') {
            true => ["20kB", "50kB", "100kB"],
            false => ["1MB", "6MB", "12MB"],
        };
        let limit = pick(&mut self.dice, &limits);
        let is_limited = self.dice.chance(300);
        // Without `covers`, the snapshots of another host are not looked at.
        let is_declared = self.host == "home" || self.dice.chance(300);
        let secret = |name: &str, text: String| {
            let path = self.repository.path(name);
            fs::write(&path, text).unwrap();
            fs::set_permissions(&path, fs::Permissions::from_mode(0o600)).unwrap();
            path
        };
        let kubeconfig = json!({"current-context": "c", "contexts": [{"name": "c", "context": {"cluster": "c", "user": "c"}}],
            "clusters": [{"name": "c", "cluster": {"server": api}}], "users": [{"name": "c", "user": {"token": "t"}}]});
        let keys = secret(
            "keys",
            format!(
                "AWS_ACCESS_KEY_ID={}\nAWS_SECRET_ACCESS_KEY={}\n",
                ADMINISTRATOR.0, ADMINISTRATOR.1
            ),
        );
        let mut restic = json!({"repository": address, "password-file": secret("password", PASSWORD.to_owned())});
        if address.starts_with("s3:") {
            restic["credentials-file"] = json!(keys);
        }
        if is_limited {
            restic["read-back-per-day"] = json!(limit);
        }
        let covers: &[&str] = if is_declared { &["home"] } else { &[] };
        let coverage = json!({"host": "odin", "datasets": false, "kubeconfig": secret("kubeconfig", kubeconfig.to_string())});
        let config = json!({"backup": {"coverage": coverage, "targets": {"r": {"restic": restic, "offsite": true, "covers": covers}}}});
        secret("exporter.yaml", config.to_string());
        let someone = self.someone();
        // On the disk of the claims, the repository would be no copy.
        let page = self.shell(&format!(
            "(cd r && mount -t tmpfs usb \"$PWD\" && cp -a . \"$PWD\")
             {someone} '{}' once --role backup --config exporter.yaml --state-dir state || [ $? = 1 ]",
            exporter.display()
        ));
        (page, is_limited)
    }

    /// The contents of the files that a restore brings back.
    fn restore(&self, suite: &str, address: &str, includes: &str) -> BTreeSet<Vec<u8>> {
        let files = self.shell(&format!(
            "set -a && . ./keys && mkdir restored
             for include in {includes}; do
               \"$restic\" {suite} -r {address} --no-cache --no-lock restore latest --target restored $include >&2 || true
             done
             find restored -type f -print0"
        ));
        files
            .split_terminator('\0')
            .map(|file| bounded::read(&self.repository.path(file), 1 << 20).unwrap())
            .collect()
    }
}

fn compare(seeds: Range<u64>, minio: Option<&Minio>) {
    let (exporter, served) = (
        program("gjallarhorn-exporter").unwrap(),
        tempfile::tempdir().unwrap(),
    );
    let api = Rclone::serve("http", served.path(), &["--dir-cache-time", "0"]).unwrap();
    let rest = Rclone::serve("restic", served.path(), &[]).unwrap();
    let templates = ["1", "2"].map(Repository::with_cheap_key);
    // Claims by their kind, whether they come back, and whether they are called covered.
    let mut counts = BTreeMap::<(&str, bool, bool), u32>::new();
    for seed in seeds {
        let (suite, template) = (
            if seed % 2 == 0 { OLD } else { NEW },
            &templates[usize::from(seed % 5 > 0)],
        );
        let mut house = House::new(Repository(tempfile::tempdir().unwrap()), seed);
        let (job, folder) = (
            house.job(suite),
            house.repository.path("r").display().to_string(),
        );
        house.shell(&format!("cp -a {} r\n{job}", template.path("r").display()));
        let damage = house.damage();
        let address = match (seed % 3, minio) {
            (0, Some(minio)) => {
                minio
                    .shell(&format!("mc mirror --quiet {folder} minio/backups/{seed}"))
                    .unwrap();
                format!("s3:{}/backups/{seed}", minio.url())
            }
            (1, _) => {
                house.shell(&format!("cp -a r {}/{seed}", served.path().display()));
                format!("rest:{}/{seed}/", rest.url)
            }
            _ => folder,
        };
        house.list_claims(served.path());
        let (page, is_limited) = house.page(&exporter, &api.url, &address);
        // Restic asks for a damaged file again and again for minutes, except 0.18 in a folder.
        let restored = if damage.is_some() {
            // It restores no file at all if one lacks a chunk, so each claim is asked for alone.
            house.restore(NEW, "r", "--include=pvc-{0..5}")
        } else {
            house.restore(suite, &address, "''")
        };
        assert!(
            damage.is_some() || is_limited || page.contains("backup_damaged{target=\"r\"} 0"),
            "seed {seed}: {job}\n{page}"
        );
        for (number, claim) in house.claims.iter().enumerate() {
            let series = format!("backup_data_state{{type=\"claim\",data=\"home/c{number}\",");
            let state = page
                .lines()
                .find_map(|line| line.strip_prefix(&series))
                .unwrap();
            let (is_back, is_covered) = (
                claim.files.iter().all(|file| restored.contains(file)),
                state.contains("\"covered\""),
            );
            // Under a low limit, only a wrong yes is a mistake.
            if is_limited && is_back && !is_covered {
                continue;
            }
            if is_back != is_covered {
                println!(
                    "seed {seed}, claim {number} ({}, {damage:?}, {address}): {state}\n{job}",
                    claim.kind
                );
            }
            *counts
                .entry((damage.unwrap_or(claim.kind), is_back, is_covered))
                .or_default() += 1;
        }
    }
    let count = |wanted| {
        counts
            .iter()
            .filter(|(key, _)| (key.1, key.2) == wanted)
            .map(|(_, count)| count)
            .sum::<u32>()
    };
    let [found, missed, wrong, lost] =
        [(true, true), (true, false), (false, true), (false, false)].map(count);
    println!(
        "{counts:?}\ncovered: {found} of {} that come back, {wrong} of {} that do not",
        found + missed,
        wrong + lost
    );
    assert!(wrong == 0 && found >= 9 * missed && found > 0 && lost > 0);
}

#[test]
#[ignore = "needs root, restic and rclone"]
fn what_is_covered_comes_back_in_six_set_ups() {
    compare(0..6, None);
}

/// Only `make prove` runs this.
#[test]
#[ignore = "needs root, restic, rclone and MinIO"]
fn what_is_covered_comes_back_in_a_hundred_set_ups() {
    let minio = Minio::start().unwrap();
    minio.shell("mc mb minio/backups").unwrap();
    compare(0..100, Some(&minio));
}
