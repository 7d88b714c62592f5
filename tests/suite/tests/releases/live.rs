//! Upgrades from the running programs of the last release. These tests also write the recordings
//! that are missing.

use gjallarhorn_rig::dqlite::{Cluster, HostExporter, Installation};
use gjallarhorn_suite::quorum::faults;

use super::incident::Incident;
use super::*;

/// The sources of a release, with its programs in `bin`.
fn built(release: &str) -> Result<PathBuf> {
    let folder = std::env::var_os("GJALLARHORN_RELEASES")
        .context("run this with: make prove STEPS=releases")?;
    Ok(Path::new(&folder).join(release))
}

#[test]
#[ignore = "needs the programs of the last release"]
fn the_router_is_upgraded_during_an_incident() -> Result<()> {
    journal::each_of(&[LAST_RELEASE], |release, ending| {
        let mut incident = Incident::new(release, None)?;
        incident.begin(built(release)?.join("bin").join(ROUTER), ending)?;
        if !recording(release, ending).exists() {
            journal::record(&incident, &recording(release, ending))?;
        }
        let mail_ids = incident.mail_ids();
        incident.router.start()?;
        incident.finish(&mail_ids)
    })
}

#[test]
#[ignore = "needs the programs of the last release"]
fn the_router_is_upgraded_between_the_losses_of_two_disks() -> Result<()> {
    let release = LAST_RELEASE;
    for ending in subjects::ENDINGS {
        let mut incident = Incident::new(release, None)?;
        let program = built(release)?.join("bin").join(ROUTER);
        subjects::begin(&mut incident, program, ending)?;
        let folder = recording(release, &subjects::folder(ending));
        if !folder.exists() {
            journal::record(&incident, &folder)?;
        }
        subjects::finish(&mut incident).with_context(|| format!("{release}, {ending}"))?;
    }
    Ok(())
}

#[test]
#[ignore = "needs the programs of the last release"]
fn the_history_of_the_release_is_recorded() -> Result<()> {
    let release = LAST_RELEASE;
    let mut incident = Incident::new(release, None)?;
    incident.router.release = Some(built(release)?.join("bin").join(ROUTER));
    history::play(&mut incident)?;

    let folder = recording(release, history::RECORDED);
    if !folder.exists() {
        journal::record(&incident, &folder)?;
    }
    history::ensure_whole(incident.router.state())
}

#[test]
#[ignore = "needs the programs of the last release"]
fn the_exporter_uses_the_last_good_file_and_the_array_of_a_release() -> Result<()> {
    let release = LAST_RELEASE;
    let old = built(release)?.join("bin").join(EXPORTER);
    if !recording(release, last_good::RECORDED).exists() {
        last_good::record(&old, release)?;
    }
    if !recording(release, storage::ARRAY).exists() {
        storage::record_array(&old, release)?;
    }
    // What the tests expect of this exporter must be what the release did.
    for exporter in [old, program(EXPORTER)?] {
        last_good::ensure_used(&exporter, release)?;
        storage::ensure_replaced(&exporter, release)?;
    }
    Ok(())
}

#[test]
#[ignore = "needs the programs of the last release"]
fn the_recorded_interface_is_that_of_the_release() -> Result<()> {
    let release = LAST_RELEASE;
    let (sources, file) = (built(release)?, recording(release, "interface.txt"));
    let listed = interface::list(&sources.join("bin"), &sources)?;
    if !file.exists() {
        state::record(&sources.join("bin").join(EXPORTER), release)?;
        fs::copy(
            sources.join("alert-router/router/router.example.yaml"),
            recording(release, "router.example.yaml"),
        )?;
    }
    ensure_recorded(release, "interface.txt", &listed)?;
    Ok(())
}

/// Compares a file of a recording with what the release does, or writes it if it is missing.
fn ensure_recorded(release: &str, name: &str, lines: &Lines) -> Result<()> {
    let file = recording(release, name);
    if !file.exists() {
        write(&file, &text_of(lines))?;
    }
    let recorded: Lines = tree::read(&file)?.lines().map(str::to_owned).collect();
    let different = Vec::from_iter(recorded.symmetric_difference(lines));
    ensure!(
        different.is_empty(),
        "{} and the release differ in {different:#?}",
        file.display()
    );
    Ok(())
}

#[test]
#[ignore = "needs the programs of the last release"]
fn the_recorded_behaviour_is_that_of_the_release() -> Result<()> {
    let release = LAST_RELEASE;
    let (sources, programs) = (built(release)?, built(release)?.join("bin"));
    if !recording(release, "storage/served.txt").exists() {
        storage::record(&programs.join(EXPORTER), release)?;
    }
    ensure_recorded(
        release,
        "behaviour.txt",
        &behaviour::list(&programs, &sources, release)?,
    )?;
    Ok(())
}

#[test]
#[ignore = "needs root and the programs of the last release"]
fn the_setup_of_a_release_is_undone_after_an_upgrade_of_the_packages() -> Result<()> {
    let release = LAST_RELEASE;
    let (old_dist, new_dist) = (temporary()?, temporary()?);
    let old = packages::pack(
        &built(release)?.join("bin"),
        &built(release)?,
        old_dist.path(),
    )?;
    ensure_recorded(release, "packages.txt", &packages::list(&old)?)?;
    undo::across_an_upgrade(
        release,
        &old,
        &packages::pack(&programs()?, &checkout(), new_dist.path())?,
    )?;
    Ok(())
}

#[test]
#[ignore = "needs root, dqlite and the programs of the last release"]
fn quorum_exporters_read_each_other_at_every_step_of_a_rolling_upgrade() -> Result<()> {
    let release = LAST_RELEASE;
    let cluster = Cluster::start(3)?;
    faults::wait_until_settled(&cluster)?;
    // The releases ask each other only with a configuration.
    let exporters = cluster
        .nodes()
        .iter()
        .map(|node| HostExporter::start(node, Installation::Chart));
    let mut exporters = exporters.collect::<Result<Vec<_>>>()?;
    for exporter in &mut exporters {
        exporter.restart_as(built(release)?.join("bin").join(EXPORTER), &cluster)?;
    }
    wait_for_yes(&exporters[0])?;
    let file = recording(release, "state/quorum.yaml");
    if !file.exists() {
        fs::create_dir_all(recording(release, "state"))?;
        fs::copy(exporters[0].state().join("quorum.yaml"), file)?;
    }
    for next in 0..exporters.len() {
        exporters[next].restart_as(program(EXPORTER)?, &cluster)?;
        exporters
            .iter()
            .try_for_each(wait_for_reports)
            .with_context(|| format!("{release}, after node {next}"))?;
    }
    let (code, said) = exporters[1].command_to_service(&["safe-to-stop", exporters[1].host()])?;
    assert_ne!(
        code, 0,
        "the stop that the old release approved is forgotten: {said}"
    );
    wait_for_yes(&exporters[0])?;
    wait_for_yes_from_elsewhere(&cluster, &exporters[0])?;
    Ok(())
}

/// The manual shows this request to scripts on other machines.
fn wait_for_yes_from_elsewhere(cluster: &Cluster, exporter: &HostExporter) -> Result<()> {
    let member = cluster.nodes()[0].address();
    let (address, _) = member.rsplit_once(':').context("no port")?;
    let url = format!(
        "http://{address}:19137/v1/safe-to-stop?node={}",
        exporter.host()
    );
    let ask = || cluster.nodes()[1].namespaces().beside(|| http::get(&url));
    until("a yes for another machine", DEFAULT_TIMEOUT, || {
        (ask().ok()?.status == 200).then_some(())
    })
    .with_context(|| format!("{:?}", ask().map(|reply| reply.text())))
}

fn wait_for_yes(exporter: &HostExporter) -> Result<()> {
    let ask = || exporter.command_to_service(&["safe-to-stop", exporter.host()]);
    until("a yes", DEFAULT_TIMEOUT, || {
        (ask().ok()?.0 == 0).then_some(())
    })
    .with_context(|| format!("{:?}", ask()))
}

/// Waits for a new round in which a report could be read. After the first and the second step, one
/// exporter has only those of the other release.
fn wait_for_reports(exporter: &HostExporter) -> Result<()> {
    let last = || {
        exporter.page().ok()?.value(
            "gjallarhorn_source_last_success_timestamp_seconds",
            &[r#"source="exporters""#],
        )
    };
    let before = last();
    until("a report", DEFAULT_TIMEOUT, || {
        (last() > before).then_some(())
    })
    .with_context(|| exporter.log())
}
