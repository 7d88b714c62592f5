//! The configuration as people type it.

use gjallarhorn_engine::Zone;
use gjallarhorn_service::config::parse;

use super::*;
use crate::config::Config;

const MAIL: &str = "mail: {from: a@example.org, server:";

fn read(text: &str) -> Config {
    let config = parse("router.yaml", text).unwrap_or_else(|error| panic!("{text}: {error}"));
    assert_eq!(super::complaints(&config, true), [], "{text}");
    config
}

#[test]
fn forms_with_one_meaning_give_the_same_configuration() {
    let mail = |rest: &str| format!("{MAIL} {rest}}}");
    let usual_mail =
        mail("{host: h.example.org, port: 587, tls: starttls}, to: {mail: me@example.org}");
    for (usual, typed) in [
        (
            "external_url: http://10.0.0.2:19193",
            "external_url: 10.0.0.2:19193",
        ),
        (
            "external_url: https://pi.lan:443/a",
            "externalUrl: pi.lan:443/a",
        ),
        (
            "prometheus: http://localhost:9090",
            "prometheus: localhost:9090",
        ),
        (
            "alertmanagers: ['http://[::1]:9093']",
            "alertmanagers: '[::1]:9093'",
        ),
        ("listen: [127.0.0.1:1]", "listen: 127.0.0.1:1"),
        ("timing: {quiet_hours: off}", "timing: {quiet-hours: false}"),
        (
            "timing: {quiet_hours: 22:00-07:00}",
            "timing: {quiet_hours: 10pm – 7 AM}",
        ),
        (
            "timing: {quiet_hours: 20:30-00:00}",
            "timing: {quiet_hours: 20.30 to 24}",
        ),
        (
            "timing: {quiet_hours: 23:00-06:00}",
            "timing: {quiet_hours: 23-6}",
        ),
        ("preview: false\nlogin: true", "preview: No\nlogin: 'yes'"),
        (
            "retention: {ledger: 7d, size: 512MiB}",
            "retention: {ledger: 1 week, size: 512Mi}",
        ),
        (
            &usual_mail,
            &mail("{host: h.example.org, port: '587', tls: STARTTLS}, to: me@example.org"),
        ),
        (
            &usual_mail,
            &mail("{host: 'h.example.org:587'}, to: [me@example.org]"),
        ),
        (
            "inhibit_rules: [{source_matchers: [a=\"1\"], target_matchers: [b=~\"2.*\"], equal: [c]}]",
            "inhibit_rules: [{source_match: {a: 1}, target_match_re: {b: 2.*}, equal: c}]",
        ),
    ] {
        assert_eq!(read(typed), read(usual), "{typed}");
        assert_ne!(
            read(typed) == Config::default(),
            !usual.contains("22:00"),
            "{typed}"
        );
    }
}

#[test]
fn every_form_of_matchers_drops_the_same_alerts() {
    for matchers in [
        "match: [severity=\"info\", 'node=~\"pi-[0-9]{1,2}\"']",
        "matchers: [severity = info, node =~ pi-.*]",
        "matchers: '{severity=\"info\", node=~\"pi-[0-9]{1,2}\"}'",
        "matchers: ['severity=info,node=~pi-.*']",
        "matchers: {severity=\"info\", node=~\"pi-.*\"}",
        "match: [severity=='info', \"node=~'pi-\\\\d'\"]",
        "match: [severity: info, 'node=~pi-[0-9]{1,2}']",
        "match: {severity: info}, match_re: {node: 'pi-\\d+'}",
    ] {
        let policy = for_engine(
            &read(&format!("routes: {{routes: [{{{matchers}, drop: yes}}]}}")),
            Zone::default(),
        )
        .unwrap();
        let drops = |(severity, node): (&str, &str)| {
            policy.drops(
                &[
                    ("severity".to_owned(), severity.to_owned()),
                    ("node".to_owned(), node.to_owned()),
                ]
                .into(),
            )
        };
        assert_eq!(
            [("info", "pi-2"), ("info", "odin"), ("critical", "pi-2")].map(drops),
            [true, false, false],
            "{matchers}"
        );
    }
}

#[test]
fn what_is_ambiguous_gets_the_corrected_line() {
    for (text, corrected) in [
        (
            "external_url: pi.lan",
            "`external_url: https://pi.lan` or `external_url: http://pi.lan:PORT`",
        ),
        ("timing: {quiet_hours: true}", "`quiet_hours: 22:00-07:00`"),
        ("listen: [:19193]", "quotes around a value that begins with"),
        (
            "routes: {routes: [{match: {node: pi-.*}}]}",
            "`match: ['node=~\"pi-.*\"']`",
        ),
        ("routes: {routes: [{match: [node~=pi]}]}", "`node=~pi`"),
        ("routes: {targets: phone mail}", "`targets: [phone, mail]`"),
    ] {
        let error = parse::<Config>("router.yaml", text)
            .unwrap_err()
            .to_string();
        assert!(error.contains(corrected), "{error}");
    }
}

#[test]
fn an_empty_list_of_targets_gets_a_warning() {
    let warnings = |text| warnings::of(&parse("", text).unwrap());
    let expected = "`routes.routes[0].targets: []` means the targets of the route above, or all; to send nothing write `drop: true`";
    assert_eq!(
        warnings("routes: {routes: [{match: [alertname=Noisy], targets: []}]}"),
        [expected]
    );
}
