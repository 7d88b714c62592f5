use super::*;
use crate::parse::config::sample::field;
use crate::parse::nvlist::encode::{Item, pack};
use crate::parse::properties::properties;

const PV: &str = "pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9";

fn number(name: &str, value: u64) -> (String, Item) {
    field(name, Item::List(vec![field("value", Item::U64(value))]))
}

fn text(name: &str, value: &str, source: &str) -> (String, Item) {
    field(
        name,
        Item::List(vec![
            field("value", Item::Text(value.into())),
            field("source", Item::Text(source.into())),
        ]),
    )
}

fn read(all: &[(String, Item)]) -> Properties {
    properties(&pack(all, true)).unwrap()
}

fn noted(namespace: &str, claim: &str, source: &str) -> Properties {
    read(&[
        text("openebs.io:pvc-namespace", namespace, source),
        text("openebs.io:pvc-name", claim, source),
    ])
}

#[test]
fn a_limit_of_0_is_no_limit_and_a_use_of_0_is_a_number() {
    let names = [
        "usedbysnapshots",
        "quota",
        "refquota",
        "reservation",
        "refreservation",
    ];
    let space = read(&names.map(|name| number(name, 0))).space;
    assert_eq!(
        space,
        Space {
            used_by_snapshots: Some(0),
            ..Space::default()
        }
    );
}

#[test]
fn an_unknown_state_of_a_key_is_neither_loaded_nor_missing() {
    let key = |status| {
        read(&[
            number("keystatus", status),
            text("encryptionroot", "tank/safe", ""),
        ])
        .key
    };
    assert_eq!(
        key(1),
        Some(Key {
            is_loaded: false,
            root: Some("tank/safe".into())
        })
    );
    assert_eq!(
        [0, 2, 3].map(|status| key(status).map(|key| key.is_loaded)),
        [None, Some(true), None]
    );
}

#[test]
fn a_volume_is_known_by_its_name_or_by_its_own_properties() {
    let (name, plain) = (format!("tank/k8s/{PV}"), Properties::default());
    assert_eq!(
        volume(&name, &plain),
        Some(Volume {
            name: PV,
            claim: None
        })
    );
    for other in [
        "tank/pvc-photos",
        "tank/k8s",
        PV,
        &format!("{name}/below"),
        &format!("{name}0"),
    ] {
        assert_eq!(volume(other, &plain), None, "{other}");
    }
    for source in ["tank/imported", "$recvd"] {
        let expected = Volume {
            name: "imported",
            claim: Some(("media", "data-0")),
        };
        assert_eq!(
            volume("tank/imported", &noted("media", "data-0", source)),
            Some(expected)
        );
    }
    assert_eq!(
        volume(
            "tank/imported/below",
            &noted("media", "data-0", "tank/imported")
        ),
        None,
        "inherited"
    );
}

#[test]
fn a_claim_that_kubernetes_cannot_have_is_not_believed() {
    for claim in ["", "-", "a b", "`x`", "Data", "a\nb", &"a".repeat(254)] {
        assert_eq!(noted("media", claim, "tank/x").openebs, None, "{claim}");
    }
}

proptest::proptest! {
    #[test]
    fn any_name_and_claim_give_a_volume_of_that_dataset_or_none(name in "[a-z/é-]{0,30}", claim: String) {
        let properties = noted("media", &claim, &name);
        let _ = is_layer(&name, &properties);
        if let Some(volume) = volume(&name, &properties) {
            proptest::prop_assert!(name.ends_with(volume.name) && claim.is_ascii());
        }
    }
}
