//! `check` misses a file of `alerts apply` that Prometheus does not have.

use serde_json::{Value, json};

use super::*;

/// What `check` says about the rules, if Prometheus has these files from `folder`.
fn said(folder: &Path, is_loaded: impl Fn(&str) -> bool) -> String {
    let files =
        gjallarhorn_install::alerts::rule_files(&folder.join("none.yaml")).expect("are made");
    let mut groups = Vec::new();
    for file in files.iter().filter(|file| is_loaded(&file.name)) {
        let path = folder.join(&file.name);
        std::fs::write(&path, &file.text).expect("writes");
        let tree: Value = gjallarhorn_service::config::load(&path).expect("is YAML");

        for group in tree["groups"].as_array().expect("a list") {
            let rules = group["rules"]
                .as_array()
                .expect("a list")
                .iter()
                .map(|rule| {
                    let mut rule = rule.clone();
                    (rule["type"], rule["name"]) = match rule.get("alert") {
                        Some(name) => (json!("alerting"), name.clone()),
                        None => (json!("recording"), rule["record"].clone()),
                    };
                    rule
                });
            groups
                .push(json!({"name": group["name"], "file": path, "rules": Vec::from_iter(rules)}));
        }
    }

    let prometheus = scrapes::serving(move |head| match head {
        _ if head.contains("/rules") => json!({"data": {"groups": groups}}),
        _ => json!({"data": {"result": [], "activeTargets": []}}),
    });
    let router = Router::with_token(&format!("prometheus: {prometheus}\n"));
    router.command(&["check"]).1
}

#[test]
fn a_missing_file_fails_only_in_the_folder_of_alerts_apply() {
    const APPLY: &str = "sudo gjallarhorn-router alerts apply";
    let folder = TempDir::new().expect("a folder");
    let said = |is_loaded: fn(&str) -> bool| said(folder.path(), is_loaded);

    let essential = said(|name| !name.starts_with("house-"));
    assert!(
        !essential.contains("alert settings: failed") && !essential.contains("not loaded"),
        "{essential}"
    );

    std::fs::write(folder.path().join(".gjallarhorn-alerts"), "").expect("writes");
    let all = said(|_| true);
    assert!(!all.contains(APPLY) && !all.contains("not loaded"), "{all}");

    let text = said(|name| name != "house-watchers.yaml");
    assert!(
        text.contains("failed: Prometheus lacks some of the rules") && text.contains(APPLY),
        "{text}"
    );

    let text = said(|name| name != "watching.yaml");
    assert!(
        text.contains("their rules are not loaded") && text.contains(APPLY),
        "{text}"
    );
    assert!(!text.contains("rule_files"), "{text}");
}
