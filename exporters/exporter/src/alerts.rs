//! The alerts that can fire for a role, from the table of the rules that are on by default.

use gjallarhorn_metrics::Definition;
use gjallarhorn_release::essential_rules;

/// The alerts of a role that use a metric of `table`, each with its severities.
pub(crate) fn listed(role: &str, table: &[&Definition]) -> String {
    let mut rules: Vec<_> = essential_rules().collect();
    rules.retain(|rule| rule.roles.is_empty() || rule.roles.iter().any(|one| one == role));
    rules.retain(|rule| {
        let mut names = table.iter().map(|family| family.name);
        names.any(|name| rule.metrics.iter().any(|metric| metric == name))
    });
    if rules.is_empty() {
        return "none".to_owned();
    }
    // The file with the name of the role has its main alerts.
    rules.sort_by_key(|rule| rule.file != role);
    let mut alerts = Vec::new();
    for same in rules.chunk_by(|one, other| one.name == other.name) {
        let severities: Vec<_> = same.iter().map(|rule| rule.severity.as_str()).collect();
        alerts.push(format!("{} ({})", same[0].name, severities.join(" or ")));
    }
    alerts.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::registry::ROLES;
    use gjallarhorn_service::families;

    #[test]
    fn a_role_has_only_the_alerts_that_can_fire_for_it() {
        for kind in ROLES {
            let list = listed(kind.name, families::TABLE);
            let severity = if kind.name == "zfs" {
                "critical"
            } else {
                "warning"
            };
            assert!(
                list.contains(&format!("SourceBlocked ({severity})")),
                "{list}"
            );
            assert!(
                list.contains(&format!("RoleMissing ({severity})")),
                "{list}"
            );
            let can_be_critical = ["zfs", "quorum"].contains(&kind.name);
            assert_eq!(
                list.contains("ExporterDown (critical"),
                can_be_critical,
                "{list}"
            );
            assert_eq!(list.contains("Backup"), kind.name == "backup", "{list}");
            assert_eq!(
                list.contains("SourceStale"),
                kind.name != "backup",
                "{list}"
            );
        }
    }

    #[test]
    fn an_alert_with_two_severities_is_listed_once() {
        let list = listed("backup", families::TABLE);
        assert_eq!(list.matches("BackupLost").count(), 1, "{list}");
        assert_eq!(listed("zfs", &[]), "none");
    }

    #[test]
    fn the_rules_name_only_roles_that_exist() {
        for role in essential_rules().flat_map(|rule| &rule.roles) {
            assert!(ROLES.iter().any(|kind| kind.name == role), "{role}");
        }
    }
}
