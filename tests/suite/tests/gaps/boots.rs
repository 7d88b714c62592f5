//! What a boot has wiped is not repaired by it.

use super::*;

const INTERVALS: Intervals = Intervals {
    scrape: 60,
    evaluation: 60,
};

#[test]
fn every_case_says_what_a_boot_does() -> Result<()> {
    let groups = groups_in(&checkout())?;
    for case in cases()? {
        ensure!(case.after_boot.is_some(), "{} does not say it", case.alert);

        let rules = groups.iter().flat_map(rules_of);
        let mut own = rules.filter(|rule| owner(rule) == Some(&case.alert));
        let can_be_unproven = own.any(|rule| rule["expr"].to_string().contains("unproven"));
        ensure!(can_be_unproven || !case.is_wiped(), "{}", case.alert);
    }
    Ok(())
}

#[test]
#[ignore = "needs promtool and Helm"]
fn an_alert_whose_state_a_boot_wipes_ends_without_a_recovery() -> Result<()> {
    let joined = super::forms::joined_groups()?;
    for_each(Case::is_wiped, |case, rules| {
        ends_without_a_recovery(case, rules, rules)?;
        for groups in &joined {
            ends_without_a_recovery(case, rules, &Rules::of(case, groups)?)
                .context("in joined groups")?;
        }
        Ok(())
    })
}

#[test]
#[ignore = "needs promtool and Helm"]
fn a_restic_repository_whose_newest_snapshots_read_back_ends_without_a_recovery() -> Result<()> {
    const CASE: &str = r#"BackupDamaged warning
        gjallarhorn_build_info 1 1
        backup_target_info{target="photos",kind="restic"} 1 1
        backup_damaged{target="photos"} 1 0"#;
    let case = cases::parse(CASE)?.pop().context("no case")?;
    let default = Rules::of(&case, &groups_in(&checkout())?)?;

    ends_without_a_recovery(&case, &default, &default)?;
    for groups in super::forms::joined_groups()? {
        ends_without_a_recovery(&case, &default, &Rules::of(&case, &groups)?)
            .context("in joined groups")?;
    }
    Ok(())
}

fn ends_without_a_recovery(case: &Case, default: &Rules, rules: &Rules) -> Result<()> {
    let mut course = Course::until_it_fires(case, default, INTERVALS);
    course.without(Column::Fault, 2 * MINUTE, case.metrics());
    course.add(Column::Booted, 12 * MINUTE);

    let messages = course.messages(case, rules)?;
    print!("{}", show(&messages));
    let last = &messages.last().context("no message")?.line;
    ensure!(
        last.starts_with('⚪') && !last.contains("removed"),
        "{last}"
    );
    ensure!(!messages.iter().any(is_green), "it has a ✅");
    check_rings(&messages)
}
