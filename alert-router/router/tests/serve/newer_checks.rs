//! A file that an earlier release accepted, and that this one refuses.

use super::*;

/// Each was valid in 0.6.0. With the key that `check` names.
const ACCEPTED_BEFORE: [(&str, &str); 2] = [
    (
        "routes: {routes: [{match: ['severity=\"Critical\"'], reminder: 1h}]}\n",
        "routes.routes[0].match: `Critical`",
    ),
    ("external_url: http://pi.lan\n", "external_url: anyone"),
];

#[test]
fn its_last_good_copy_starts_takes_webhooks_and_rings() {
    for (lines, mistake) in ACCEPTED_BEFORE {
        // The router writes the copy, in the form that it has had since 0.4.0.
        let mut router = Router::prepare(AT_ONCE);
        router.start();
        router.end();
        let copy = router.state().join("last-good.yaml");
        let stored = std::fs::read_to_string(&copy).expect("a copy");
        let header = stored.lines().next().expect("a header");
        router.configure(&format!("{AT_ONCE}{lines}"));
        let file = router.folder.path().join("router.yaml");
        let text = std::fs::read_to_string(file).expect("reads");
        std::fs::write(&copy, format!("{header}\n{text}")).expect("writes");

        router.start();
        let (status, _) = router.ask("POST", "/v1/alertmanager", &webhook("Tank"));
        assert_eq!(status, 200, "{lines}");
        router.until("/preview", "odin: Tank is gone");
        router.until("/preview", "alert router cannot use its configuration");

        let (code, said) = router.command(&["maintenance", "odin", "1h"]);
        assert_eq!(code, Some(0), "{said}");
        let (code, said) = router.command(&["check", "--offline"]);
        assert!(code == Some(2) && said.contains(mistake), "{said}");
    }
}

#[test]
fn a_copy_with_removed_keys_starts_with_its_token_and_rings() {
    let mut router = Router::prepare(AT_ONCE);
    router.start();
    router.end();
    let copy = router.state().join("last-good.yaml");
    let stored = std::fs::read_to_string(&copy).expect("a copy");

    // The file and its copy, as 0.6.0 left them.
    let token = router.folder.path().join("old-token");
    std::fs::write(&token, "a-token-below-intake-0123456789").expect("writes");
    let removed = format!(
        "\"intake\":\n  \"bearer_token_files\":\n    - {token:?}\n\"keep\":\n  \"raw\": \"2d\"\n\"old_metric_labels\": true\n"
    );
    router.configure(&format!("{AT_ONCE}{removed}"));
    std::fs::write(&copy, stored + &removed).expect("writes");

    router.start();
    let (status, _) = router.ask("POST", "/v1/alertmanager", &webhook("Tank"));
    assert_eq!(status, 401);
    router.until("/preview", "alert router cannot use its configuration");

    let (code, said) = router.command(&["check", "--offline"]);
    assert!(
        code == Some(2) && said.contains("unknown key `intake`"),
        "{said}"
    );
}
