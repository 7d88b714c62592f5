//! The properties of a dataset or a snapshot, from an OBJSET_STATS reply, and how much can still be
//! written to a pool.
//!
//! The reply is a packed list with a list `{value, source}` for each property (`dsl_dataset_stats`
//! in OpenZFS `module/zfs/dsl_dataset.c`, `dsl_prop_nvlist_add_uint64` in `module/zfs/dsl_prop.c`),
//! the same from 0.8 on.

use super::model::{Pool, Writable};
use super::nvlist::{self, Limits, Refusal, Value};
use super::property_groups::{Key, OpenEbs, Space};

/// What is known of a dataset or a snapshot. `None`: the kernel does not say it, or it does not
/// apply.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Properties {
    /// When it was created, in seconds since 1970. A replicated snapshot has the time of the
    /// original.
    pub creation: Option<u64>,
    /// Bytes that it refers to, compressed: REFER in `zfs list`.
    pub referenced: Option<u64>,
    /// Bytes that can still be written. Only of datasets.
    pub available: Option<u64>,
    /// When a snapshot was last created or destroyed, in seconds since 1970. Since OpenZFS 2.2.
    pub snapshots_changed: Option<u64>,
    /// Present while a resumable `zfs receive` runs, and after it was interrupted. It changes when
    /// data arrives.
    pub resume_token: Option<String>,
    /// Bytes that it refers to, before compression: `logicalreferenced`.
    pub logical_referenced: Option<u64>,
    /// Bytes of the datasets below it; 0 only if there are none.
    pub used_by_children: Option<u64>,
    /// Bytes that were written since the snapshot before it.
    pub written: Option<u64>,
    /// The whole name of its newest snapshot; for a clone without any, that of its origin.
    pub newest_snapshot: Option<String>,
    /// Its number in the pool: `objsetid`.
    pub objset: Option<u64>,
    /// Whether it is a zvol.
    pub is_volume: bool,
    /// Whether `readonly` is on.
    pub is_read_only: bool,
    /// Whether `canmount` is `off` or `noauto`.
    pub is_left_unmounted: bool,
    /// `mountpoint`, unless it is the default: the value, and the dataset that it is set on.
    pub mount_point: Option<(String, String)>,
    /// The user property [`BACKUP_PROPERTY`], also if it is inherited.
    pub backup: Option<String>,
    /// Its identity, which stays when it is renamed.
    pub guid: Option<u64>,
    /// What it uses, and its limits.
    pub space: Space,
    /// Its key, if it is encrypted.
    pub key: Option<Key>,
    /// What OpenEBS has noted on it, or on a dataset above it.
    pub openebs: Option<Box<OpenEbs>>,
}

/// The user property that says whether a dataset needs a backup.
pub(crate) const BACKUP_PROPERTY: &str = "gjallarhorn:backup";
/// `DMU_OST_ZVOL` in `include/sys/fs/zfs.h`.
const VOLUME: u64 = 3;

impl Properties {
    /// `mountpoint` of the dataset `name`, as `zfs get` shows it: a path, `legacy` or `none`.
    /// `None` for a zvol.
    #[must_use]
    pub fn mount_point_of(&self, name: &str) -> Option<String> {
        let point = match &self.mount_point {
            None => format!("/{name}"),
            Some((value, _)) if !value.starts_with('/') => value.clone(),
            // The source of a value that was received for this very dataset is `$recvd`.
            Some((value, source)) => match name
                .strip_prefix(source.as_str())
                .filter(|rest| rest.starts_with('/'))
            {
                Some(rest) => format!("{}{rest}", value.trim_end_matches('/')),
                None => value.clone(),
            },
        };
        (!self.is_volume).then_some(point)
    }
}

/// Reads the properties of a reply.
///
/// # Errors
/// Nothing at all can be read.
pub fn properties(packed: &[u8]) -> Result<Properties, Refusal> {
    let decoded = nvlist::decode(packed, Limits::POOL)?;
    let number = |name: &str| decoded.list.list(name)?.number("value");
    let text = |name: &str, key: &str| decoded.list.list(name)?.text(key).map(str::to_owned);
    Ok(Properties {
        creation: number("creation"),
        referenced: number("referenced"),
        available: number("available"),
        // 0: not recorded since the pool was upgraded.
        snapshots_changed: number("snapshots_changed").filter(|time| *time > 0),
        resume_token: text("receive_resume_token", "value"),
        logical_referenced: number("logicalreferenced"),
        used_by_children: number("usedbychildren"),
        written: number("written"),
        newest_snapshot: text("prevsnap", "value"),
        objset: number("objsetid"),
        is_volume: number("type") == Some(VOLUME),
        is_read_only: number("readonly") == Some(1),
        is_left_unmounted: number("canmount").is_some_and(|value| value != 1),
        mount_point: text("mountpoint", "value").zip(text("mountpoint", "source")),
        backup: text(BACKUP_PROPERTY, "value"),
        guid: number("guid"),
        space: Space::read(&decoded.list),
        key: Key::read(&decoded.list),
        openebs: OpenEbs::read(&decoded.list).map(Box::new),
    })
}

/// The latest `creation` in a reply to GET_BOOKMARKS, which has the properties of each bookmark
/// (`dsl_bookmark_fetch_props` in `module/zfs/dsl_bookmark.c`).
#[must_use]
pub fn newest_bookmark(packed: &[u8]) -> Option<u64> {
    let bookmarks = nvlist::decode(packed, Limits::POOL).ok()?.list;
    let created = |bookmark: &Value<'_>| match bookmark {
        Value::List(properties) => properties.list("creation")?.number("value"),
        _ => None,
    };
    bookmarks
        .pairs()
        .filter_map(|(_, bookmark)| created(bookmark))
        .max()
}

/// How much can still be written to `pool`, from the reply for its root dataset. `None` if that is
/// unknown, which is also the case if the root dataset has a `refquota` or `refreservation`: then
/// its `available` does not apply to other datasets.
#[must_use]
pub fn writable(pool: &Pool, reply: &[u8]) -> Option<Writable> {
    let properties = nvlist::decode(reply, Limits::POOL).ok()?.list;
    let value = |name: &str| properties.list(name)?.number("value");
    let set = |name: &str| value(name).filter(|value| *value > 0);
    if set("refquota").or(set("refreservation")).is_some() {
        return None;
    }
    let usable = pool.usable()?.min(set("quota").unwrap_or(u64::MAX));
    Some(Writable {
        available: value("available")?,
        usable,
    })
}

/// A reply with only what [`writable`] reads. Other properties may be secret, such as `keylocation`
/// and those of the user.
#[must_use]
pub fn only_space(reply: &[u8]) -> Vec<u8> {
    use nvlist::encode::{Item, pack};
    let Ok(decoded) = nvlist::decode(reply, Limits::POOL) else {
        return Vec::new();
    };
    let kept = ["available", "quota", "refquota", "refreservation"]
        .into_iter()
        .filter_map(|name| {
            let value = Item::U64(decoded.list.list(name)?.number("value")?);
            Some((
                name.to_owned(),
                Item::List(vec![("value".to_owned(), value)]),
            ))
        });
    pack(&kept.collect::<Vec<_>>(), true)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::config::sample::{Node, Reply, disks, field, place};
    use crate::parse::nvlist::encode::{Item, pack};

    fn property(name: &str, value: Item) -> (String, Item) {
        (
            name.to_owned(),
            Item::List(vec![("value".to_owned(), value)]),
        )
    }

    #[test]
    fn what_the_kernel_says_is_read_and_nothing_is_invented() {
        let packed = pack(
            &[
                property("creation", Item::U64(1_797_595_200)),
                property("snapshots_changed", Item::U64(1_797_600_000)),
                property(
                    "receive_resume_token",
                    Item::Text("1-f00-e8-789c".to_owned()),
                ),
            ],
            true,
        );
        let expected = Properties {
            creation: Some(1_797_595_200),
            snapshots_changed: Some(1_797_600_000),
            resume_token: Some("1-f00-e8-789c".to_owned()),
            ..Properties::default()
        };
        assert_eq!(properties(&packed), Ok(expected));
        let never = pack(&[property("snapshots_changed", Item::U64(0))], true);
        assert_eq!(properties(&never), Ok(Properties::default()));
        assert_eq!(properties(b""), Err(Refusal::Short(0)));
    }

    #[test]
    fn a_mount_point_is_inherited_with_the_rest_of_the_name() {
        for (set, expected) in [
            (None, "/tank/users/eva"),
            (Some(("/srv", "tank")), "/srv/users/eva"),
            (Some(("/", "tank")), "/users/eva"),
            (Some(("/eva", "tank/users/eva")), "/eva"),
            (Some(("/eva", "$recvd")), "/eva"),
            (Some(("legacy", "tank")), "legacy"),
        ] {
            let text = |key: &str, text: &str| field(key, Item::Text(text.to_owned()));
            let set = set.map(|(value, source)| {
                Item::List(vec![text("value", value), text("source", source)])
            });
            let all: Vec<_> = set
                .map(|set| field("mountpoint", set))
                .into_iter()
                .collect();
            assert_eq!(
                properties(&pack(&all, true))
                    .unwrap()
                    .mount_point_of("tank/users/eva")
                    .unwrap(),
                expected
            );
        }
        let volume = properties(&pack(&[property("type", Item::U64(3))], true)).unwrap();
        assert_eq!(volume.mount_point_of("tank/disk"), None);
    }

    #[test]
    fn the_newest_bookmark_is_found() {
        let bookmark = |name: &str, time| {
            field(
                name,
                Item::List(vec![property("creation", Item::U64(time))]),
            )
        };
        assert_eq!(
            newest_bookmark(&pack(
                &[bookmark("a", 7), bookmark("b", 9), bookmark("c", 8)],
                true
            )),
            Some(9)
        );
        assert_eq!(
            [
                newest_bookmark(&pack(&[], true)),
                newest_bookmark(b"no list")
            ],
            [None; 2]
        );
    }

    /// A raidz of 1500 bytes with a special mirror and a log beside it: 1000 bytes are for data.
    fn pool() -> Pool {
        let sized =
            |node: Node, space, usable| node.stat(place::SPACE, space).stat(place::USABLE, usable);
        let special =
            Node::new("mirror", disks('s', 2)).with("alloc_bias", Item::Text("special".into()));
        let log = Node::disk("log").with("is_log", Item::U64(1));
        Reply::new(vec![
            sized(Node::raidz(1, disks('a', 3)), 1500, 1000),
            sized(special, 70, 70),
            sized(log, 90, 0),
        ])
        .pool()
    }

    fn parsed(properties: &[(&str, u64)]) -> Option<Writable> {
        let property = |(name, value): &(&str, u64)| {
            field(name, Item::List(vec![field("value", Item::U64(*value))]))
        };
        writable(
            &pool(),
            &pack(&properties.iter().map(property).collect::<Vec<_>>(), true),
        )
    }

    #[test]
    fn what_is_available_is_compared_with_the_space_for_data() {
        let limits = [("quota", 0), ("refquota", 0), ("refreservation", 0)];
        assert_eq!(
            parsed(&[&[("available", 30)], &limits[..]].concat()),
            Some(Writable {
                available: 30,
                usable: 1000
            })
        );
        assert_eq!(
            parsed(&[("available", 0)]),
            Some(Writable {
                available: 0,
                usable: 1000
            })
        );
    }

    #[test]
    fn a_quota_of_the_root_dataset_holds_for_the_whole_pool() {
        assert_eq!(
            parsed(&[("available", 30), ("quota", 200)]),
            Some(Writable {
                available: 30,
                usable: 200
            })
        );
        assert_eq!(
            parsed(&[("available", 30), ("quota", 9000)]),
            Some(Writable {
                available: 30,
                usable: 1000
            })
        );
    }

    #[test]
    fn limits_of_the_root_dataset_alone_do_not_apply_to_the_pool() {
        assert_eq!(parsed(&[("available", 0), ("refquota", 1)]), None);
        assert_eq!(parsed(&[("available", 500), ("refreservation", 500)]), None);
    }

    #[test]
    fn an_unknown_size_is_absent() {
        assert_eq!(parsed(&[("used", 30)]), None);
        assert_eq!(writable(&pool(), b"no list"), None);
        let available = pack(
            &[field(
                "available",
                Item::List(vec![field("value", Item::U64(30))]),
            )],
            true,
        );
        assert_eq!(writable(&Pool::default(), &available), None);
    }
}
