//! The jobs of a user, before and after Gjallarhorn.

use anyhow::{Context, Result, ensure};
use gjallarhorn_rig::debian::{self, Debian, TIMEOUT};
use gjallarhorn_rig::namespaces::Namespaces;
use gjallarhorn_rig::place::{cache, checkout, free_port, temporary};
use gjallarhorn_rig::process::Program;
use gjallarhorn_suite::{runbook, tree};

use super::documented;
use crate::installed::packages;

const START: &str = "docs/backup/start.md";
const INSTALL: &str = "dpkg --install ~/dist/gjallarhorn-exporter_*.deb 2>&1";

/// The first block of a page in this language.
fn block(page: &str, language: &str) -> Result<String> {
    let text = tree::read(&checkout().join(page))?;
    let form = runbook::Form::Fenced(language.to_owned());
    let mut all = runbook::code(&text).into_iter();
    all.find(|code| code.form == form)
        .map(|code| code.text)
        .with_context(|| format!("{page} has no block of {language}"))
}

fn host_with_package(switch: &Namespaces) -> Result<Debian> {
    let host = Debian::boot("bookworm", "odin", 2, switch)?;
    for package in packages("amd64")? {
        host.put(&package, "/root/dist")?;
    }
    host.shell(INSTALL)?;
    Ok(host)
}

/// Beside the lines of the manual: a unit with a password, a script in a place of its own, and two
/// files that are no jobs.
const JOBS: &str = r"
printf '[Service]\nExecStart=/usr/bin/gjallarhorn-exporter run --target shop -- dump --password planted\n' >/etc/systemd/system/shop.service
echo 'gjallarhorn-exporter run --target wiki -- true' >/root/nightly; sh /root/nightly
echo '# 0 1 * * * root gjallarhorn-exporter run --target old -- true' >/etc/cron.d/old
echo '[Service]
ExecStartPre=/usr/bin/gjallarhorn-exporter --version' | install -D /dev/stdin /etc/systemd/system/gjallarhorn-exporter.service.d/own.conf
";

#[test]
#[ignore = "needs root and the packages"]
fn the_manual_and_the_removal_name_the_jobs_that_need_the_package() -> Result<()> {
    let switch = debian::switch()?;
    let host = host_with_package(&switch)?;
    let remove = documented("docs/install.md", "apt remove")?;
    let remove = remove.replace("apt remove", "apt remove 2>&1 --yes");
    let said = host.shell(&remove)?;
    ensure!(!said.contains("a job that"), "there is no job: {said}");

    host.shell(INSTALL)?;
    let cron = block(START, "cron")?;
    host.shell(&format!(
        "mkdir -p /etc/cron.d; cat >/etc/cron.d/photos <<'END'\n{cron}END{JOBS}"
    ))?;
    let said = host.shell(INSTALL)?;
    ensure!(!said.contains("a job that"), "an upgrade warns: {said}");

    let said = host.shell(&remove)?;
    let warning = said.lines().skip_while(|line| !line.contains("a job that"));
    let named = Vec::from_iter(warning.filter(|line| line.starts_with("  ")));
    let jobs = [
        "  /etc/cron.d/photos",
        "  /etc/systemd/system/shop.service",
        "  the job of the target wiki",
    ];
    ensure!(named == jobs && !said.contains("planted"), "{said}");

    // grep fails for a place that this host lacks.
    let search = documented("docs/install.md", "/var/spool/cron")? + " || true";
    let found = host.shell(&search)? + &host.shell(&documented("docs/install.md", "/runs")?)?;
    for job in ["&& rsync -a", "rsync-verify", "shop.service", "wiki"] {
        ensure!(found.contains(job), "no {job} in {found}");
    }

    // A warning that cannot be written must not keep the package.
    host.shell(INSTALL)?;
    host.shell("/var/lib/dpkg/info/gjallarhorn-exporter.prerm remove &>/dev/full")
        .map(drop)
}

#[test]
#[ignore = "needs curl and rsync"]
fn a_job_whose_pings_fail_makes_its_backup_and_keeps_its_exit_code() -> Result<()> {
    let folder = temporary()?;
    let job = block("docs/backup/runs.md", "sh")?
        .replace("localhost:19134", &format!("127.0.0.1:{}", free_port()?))
        .replace("/srv/photos/", "photos/")
        .replace("nas:photos/", "copy/");
    let exit_code = || -> Result<Option<i32>> {
        let shell = Program::new("the job", "sh").args(["-ec", &job]);
        let mut running = shell.env("KEY", "key").within(folder.path()).start()?;
        Ok(running.ended(TIMEOUT)?.code())
    };
    std::fs::create_dir(folder.path().join("photos"))?;
    std::fs::write(folder.path().join("photos/cat"), "cat")?;
    std::fs::write(folder.path().join("photos/.mounted"), "")?;
    // That of rsync for a copy that is no directory.
    std::fs::write(folder.path().join("copy"), "")?;
    assert_eq!(exit_code()?, Some(3));
    std::fs::remove_file(folder.path().join("copy"))?;
    assert_eq!(exit_code()?, Some(0));
    assert_eq!(tree::read(&folder.path().join("copy/cat"))?, "cat");
    Ok(())
}

const RESTIC: &str = "/usr/local/bin/restic --quiet --no-cache -r /srv/restic -p /etc/password";

/// A host with a repository of root, and with the manual's target for it.
fn host_with_repository(switch: &Namespaces) -> Result<Debian> {
    let host = host_with_package(switch)?;
    Program::new("restic", checkout().join("tests/rig/restic/restic.sh"))
        .args(["trixie", "version"])
        .run(TIMEOUT)?;
    host.put(&cache().join("restic-trixie/restic"), "/usr/local/bin")?;
    let target = block(START, "yaml")?;
    host.shell(&format!(
        "echo word >/etc/password; install -m 600 /etc/password /root/.restic-password
         {RESTIC} init; {RESTIC} backup /etc/hostname
         echo '{target}' >>/etc/gjallarhorn/exporter.yaml"
    ))?;
    Ok(host)
}

/// Step 2 of "A restic job". Returns what it printed.
fn give_access(host: &Debian) -> Result<String> {
    let page = tree::read(&checkout().join(START))?;
    let commands = runbook::block_with(&page, "gjallarhorn-exporter setup")?;
    host.shell(&commands.replace(" setup", " setup --yes 2>&1"))
}

#[test]
#[ignore = "needs root, restic and the packages"]
fn a_repository_that_a_group_shares_stays_open_to_its_members() -> Result<()> {
    let switch = debian::switch()?;
    let host = host_with_repository(&switch)?;
    let backup = format!("runuser -u eva -- {RESTIC} backup /etc/hostname");
    host.shell(&format!(
        "groupadd family; useradd -G family eva
         chgrp -R family /srv/restic; chmod -R g+rwX /srv/restic; find /srv/restic -type d -exec chmod g+s {{}} +
         {backup}"
    ))?;
    let said = give_access(&host)?;
    ensure!(said.contains("This host is ready"), "{said}");
    host.shell(&backup).map(drop)
}

#[test]
#[ignore = "needs root, restic and the packages"]
fn setup_prints_the_command_that_opens_a_closed_repository() -> Result<()> {
    let switch = debian::switch()?;
    let host = host_with_repository(&switch)?;
    let said = give_access(&host)?;
    let (_, advice) = said.split_once("open it with `").context(said.clone())?;
    host.shell(advice.split('`').next().context("no command")?)?;
    let said = give_access(&host)?;
    ensure!(said.contains("This host is ready"), "{said}");
    Ok(())
}
