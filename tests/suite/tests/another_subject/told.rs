//! What a message has named is no news, and what it has not named is.

use super::*;

const HOSTS: [&str; 5] = ["odin", "pi-1", "pi-2", "pi-3", "pi-4"];

/// No voter has been down for long when the alert begins.
#[test]
#[ignore = "needs promtool"]
fn after_a_rolling_reboot_only_a_voter_that_was_not_named_rings() -> Result<()> {
    let [healthy, first, second, third] = [&[][..], &[1], &[2], &[3]].map(|down| cluster(3, down));
    let reboots = [(&healthy, 2, false), (&first, 7, false), (&second, 7, true)];
    let then = |page| rings_about_voters(&[&reboots[..], &[(page, 20, false)]].concat());
    assert_rings(&then(&third)?, &[(12, "pi-2 is"), (26, "pi-3 is")]);
    assert_rings(&then(&second)?, &[(12, "pi-2 is")]);
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn a_voter_rings_under_an_alert_that_began_with_a_full_disk() -> Result<()> {
    let mut full = cluster(3, &[]);
    for (series, value) in &mut full {
        if series.starts_with("quorum_failures_tolerable") {
            "0".clone_into(value);
        }
    }
    let third = cluster(3, &[3]);
    let rings = rings_about_voters(&[(&full, 15, true), (&third, 20, false)])?;
    assert_rings(&rings, &[(10, "one more failure"), (25, "pi-3 is")]);
    Ok(())
}

/// These files of these nodes end in 20 days.
fn certificates(expiring: &[(&str, &str)]) -> Page {
    let mut page = hosts(&[]);
    for (node, file) in expiring {
        let target = format!(r#"job="gjallarhorn-exporter",instance="{node}""#);
        let labels = format!(r#"{target},cluster="microk8s",file="{file}""#);
        let series = format!("quorum_certificate_not_after_timestamp_seconds{{{labels}}}");
        page.insert(series, (20 * 86_400 + 43_200).to_string());
    }
    page
}

#[test]
#[ignore = "needs promtool"]
fn a_certificate_rings_once_for_all_nodes_and_their_reboots() -> Result<()> {
    let server = ["pi-1", "pi-2", "pi-3"].map(|node| (node, "server.crt"));
    let [one, two, three] = [1, 2, 3].map(|nodes| certificates(&server[..nodes]));
    let other = certificates(&[&server[..], &[("pi-1", "ca.crt")]].concat());
    let phases = [
        (&two, 65, true),
        (&one, 3, false),
        (&two, 5, false),
        (&three, 5, false),
        (&other, 65, false),
    ];
    let rings = rings("essential/quorum.yaml", &["CertExpiring"], &phases)?;
    assert_rings(&rings, &[(61, "server.crt on 2 nodes"), (139, "ca.crt")]);
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn another_drive_of_minio_rings_also_after_a_repair_unless_it_is_back_at_once() -> Result<()> {
    let series = r#"minio_cluster_drive_offline_total{job="minio",instance="nas:9000"}"#;
    let [none, one, two, three] =
        [0, 1, 2, 3].map(|lost| Page::from([(series.to_owned(), lost.to_string())]));
    let phases = [
        (&none, 2, false),
        (&one, 10, true),
        (&three, 3, false),
        (&one, 10, false),
        (&two, 10, true),
        (&one, 10, false),
        (&two, 10, false),
        (&three, 10, false),
    ];
    let rings = rings("house/stores.yaml", &["MinioDriveOffline"], &phases)?;
    assert_rings(
        &rings,
        &[
            (8, "1 drive"),
            (31, "2 drives"),
            (51, "2 drives"),
            (61, "3 drives"),
        ],
    );
    Ok(())
}

/// Five hosts lose their power, and these return, four minutes apart. Returns the messages for each
/// reaction, and for each order in which the router finds the changes.
fn power_cut(returning: &[&str]) -> Result<Vec<Vec<Message>>> {
    let page = |back: &[&str]| {
        let down = HOSTS.into_iter().filter(|host| !back.contains(host));
        hosts_with_pools(&HOSTS[..4], &Vec::from_iter(down))
    };
    let healthy = page(&HOSTS);
    let pages = Vec::from_iter((0..=returning.len()).map(|back| page(&returning[..back])));
    let mut phases = vec![(&healthy, 2, false), (&pages[0], 13, true)];
    phases.extend(pages[1..].iter().map(|page| (page, 4, false)));
    phases.push((&pages[returning.len()], 15, false));
    let firing = evaluate(&["essential/watching.yaml"], &["ExporterDown"], &phases)?;
    let mut all = Vec::new();
    for reaction in Reaction::ALL {
        for is_reversed in [false, true] {
            all.push(play(&firing, &phases, *reaction, is_reversed)?);
        }
    }
    Ok(all)
}

#[test]
#[ignore = "needs promtool"]
fn hosts_that_return_one_by_one_do_not_ring_and_the_end_names_none() -> Result<()> {
    for returning in [
        ["pi-1", "pi-2", "pi-3", "pi-4", "odin"],
        ["pi-4", "pi-3", "odin", "pi-2", "pi-1"],
    ] {
        for messages in power_cut(&returning)? {
            assert_rings(&ringing(&messages), &[(13, "5 hosts")]);
            let mut ends = messages.iter().filter(|one| one.line.starts_with('✅'));
            assert!(ends.clone().count() > 0);
            assert!(ends.all(|one| one.second > 31 * 60 && one.line.contains("several hosts")));
        }
    }
    Ok(())
}

#[test]
#[ignore = "needs promtool"]
fn a_host_that_stays_away_rings_and_is_not_called_back() -> Result<()> {
    for messages in power_cut(&["pi-1", "pi-2", "pi-4", "odin"])? {
        assert_rings(&ringing(&messages), &[(13, "5 hosts"), (39, "pi-3: ")]);
        assert!(!messages.iter().any(|one| one.line.contains("are back")));
    }
    Ok(())
}
