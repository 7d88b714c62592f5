//! The source with a fake server. `tests/stores.rs` uses a real one.

use gjallarhorn_service::config::parse;
use gjallarhorn_service::failure::chain;

use super::*;
use crate::stores::fake::{Fake, response};

const NOW: &str = "2026-12-18T12:00:00Z";

fn reading(server: &Fake, keys: &str) -> Result<Reading, Failure> {
    let config: Config = parse("s3", &format!("bucket: s3:{}/dumps\n{keys}", server.url)).unwrap();
    let state = tempfile::tempdir().unwrap();
    let paths = Paths {
        root: "/".into(),
        state: state.path().into(),
        target: "dumps".into(),
    };
    config
        .open(&paths)
        .read(NOW.parse().unwrap(), &Wanted::default)
}

fn read(server: &Fake, keys: &str) -> Result<Vec<(i64, Option<u64>)>, Failure> {
    let reading = reading(server, keys)?;
    Ok(reading.items[""]
        .backups
        .iter()
        .map(|backup| (backup.finished.as_second(), backup.size))
        .collect())
}

fn object(key: &str, size: u64, modified: &str) -> String {
    format!(
        "<Contents><Key>{key}</Key><Size>{size}</Size><LastModified>{modified}</LastModified></Contents>"
    )
}

/// A server with these objects in its bucket.
fn bucket(objects: &'static [(&'static str, u64, &'static str)]) -> Fake {
    Fake::start(|head| {
        let address = head.split(' ').nth(1).unwrap();
        let prefix = address
            .split_once("prefix=")
            .map_or(String::new(), |(_, prefix)| prefix.replace("%2F", "/"));
        let found = objects.iter().filter(|(key, ..)| key.starts_with(&prefix));
        let found: String = found
            .map(|(key, size, modified)| object(key, *size, modified))
            .collect();
        response(
            "200 OK",
            "",
            &format!("<ListBucketResult>{found}</ListBucketResult>"),
        )
    })
}

fn prefixes(server: &Fake) -> Vec<String> {
    let prefix = |address: &String| {
        address
            .split_once("prefix=")
            .unwrap_or_default()
            .1
            .replace("%2F", "/")
    };
    server.targets().iter().map(prefix).collect()
}

#[test]
fn objects_are_backups_unless_they_are_too_small_or_something_else() {
    let server = bucket(&[
        ("pg/", 0, "2026-12-01T02:00:00Z"),
        ("pg/a.dump", 5000, "1970-01-01T00:01:00Z"),
        ("pg/b.dump", 0, "1970-01-01T00:02:00Z"),
        ("pg/b.dump.sha256", 64, "1970-01-01T00:03:00Z"),
    ]);
    let keys = "prefix: pg/\nsuffix: .dump";
    assert_eq!(
        read(&server, keys).unwrap(),
        [(60, Some(5000)), (120, Some(0))]
    );
    assert_eq!(
        read(&server, "prefix: pg/").unwrap(),
        [(60, Some(5000)), (120, Some(0))]
    );
    assert_eq!(
        read(&server, &format!("{keys}\nmin-size: 4KiB")).unwrap(),
        [(60, Some(5000))]
    );
    assert_eq!(prefixes(&server), ["pg/", "pg/", "pg/"]);
}

#[test]
fn only_the_period_of_the_newest_good_backup_and_the_one_before_it_are_read() {
    const MONTHS: &[(&str, u64, &str)] = &[
        ("pg/2026/10/x", 1, "2026-10-30T02:00:00Z"),
        ("pg/2026/11/x", 1, "2026-11-30T02:00:00Z"),
        ("pg/2026/12/x", 1, "2026-12-17T02:00:00Z"),
    ];
    let server = bucket(MONTHS);
    assert_eq!(read(&server, "prefix: pg/%Y/%m/").unwrap().len(), 2);
    assert_eq!(prefixes(&server), ["pg/2026/12/", "pg/2026/11/"]);
    // A weekly backup, and an empty one after it. In some time zones it is already tomorrow.
    let server = bucket(&[
        ("2026-12-17", 0, "2026-12-17T02:00:00Z"),
        ("2026-12-15", 1, "2026-12-15T02:00:00Z"),
    ]);
    assert_eq!(read(&server, "prefix: \"%F\"").unwrap().len(), 2);
    assert_eq!(
        prefixes(&server),
        [
            "2026-12-19",
            "2026-12-18",
            "2026-12-17",
            "2026-12-16",
            "2026-12-15",
            "2026-12-14"
        ]
    );
    // Without any objects the search ends, and there may be older ones.
    let server = bucket(&[]);
    let text = chain(&read(&server, "prefix: \"%F\"").unwrap_err());
    assert!(
        text.ends_with(
            "/dumps/%F*: absent: the last 32 periods have no matching object; is `prefix` right?"
        ),
        "{text}"
    );
    assert_eq!(prefixes(&server).len(), MOST_PERIODS);
    assert_eq!(read(&server, "").unwrap(), []);
}

#[test]
fn wildcards_stand_wherever_a_name_is_given() {
    let server = bucket(&[
        ("pg/odin/db-1.sql.gz", 5000, "1970-01-01T00:01:00Z"),
        ("pg/odin/db-2.sql.gz", 20, "1970-01-01T00:02:00Z"),
        ("pg/odin/db-2.sql.gz.part", 4000, "1970-01-01T00:03:00Z"),
        ("pg/odin/media.tar", 9000, "1970-01-01T00:04:00Z"),
    ]);
    for keys in [
        "prefix: pg/*/db-",
        "prefix: pg/odin/db-*.gz",
        "suffix: '*.sql.*'",
        "name: db-*",
        "name: pg/*/db-?.*",
    ] {
        assert_eq!(
            read(&server, keys).unwrap(),
            [(60, Some(5000)), (120, Some(0))],
            "{keys}"
        );
    }
    assert_eq!(prefixes(&server)[..2], ["pg/", "pg/odin/db-"]);
    let notes = reading(&server, "name: shop-*").unwrap().notes;
    assert!(
        notes[0].contains("The bucket has: pg/odin/media.tar, "),
        "{notes:?}"
    );
}

#[test]
fn a_dated_folder_is_one_backup() {
    let server = bucket(&[
        ("home/2026-12-15/etc/hosts", 10, "2026-12-15T02:00:00Z"),
        ("home/2026-12-15/photo.jpg", 5000, "2026-12-15T02:00:01Z"),
        ("home/2026-12-16/etc/hosts", 10, "2026-12-16T02:00:01Z"),
        ("home/2026-12-16/photo.jpg", 5000, "2026-12-16T02:00:00Z"),
        ("home/2026-12-17/", 0, "2026-12-17T02:00:00Z"),
        ("home/2026-12-17/backup.log", 4000, "2026-12-17T02:00:00Z"),
        // The upload goes on.
        ("home/2026-12-18/etc/hosts", 10, "2026-12-18T11:59:00Z"),
    ]);
    let reading = reading(&server, "prefix: home/").unwrap();
    let found: Vec<_> = reading.items[""]
        .backups
        .iter()
        .map(|backup| (backup.files, backup.size))
        .collect();
    assert_eq!(
        found,
        [
            (Some(2), Some(5010)),
            (Some(2), Some(5010)),
            (Some(0), Some(0))
        ]
    );
    assert_eq!(reading.notes, ["Still being written: home/2026-12-18"]);
}

#[test]
fn the_dumps_of_a_bucket_are_parts() {
    let server = bucket(&[
        ("2026-12-16/shop.sql.gz", 900_000, "2026-12-16T02:00:00Z"),
        ("2026-12-16/wiki.sql.gz", 500, "2026-12-16T02:05:00Z"),
        ("2026-12-17/shop.sql.gz", 900_000, "2026-12-17T02:00:00Z"),
        ("2026-12-17/wiki.sql.gz", 500, "2026-12-17T02:05:00Z"),
        ("2026-12-18/shop.sql.gz", 900_000, "2026-12-18T02:00:00Z"),
        ("2026-12-18/wiki.sql.gz", 20, "2026-12-18T02:05:00Z"),
    ]);
    let last = reading(&server, "").unwrap().items[""].backups[2]
        .parts
        .clone()
        .unwrap();
    let parts: Vec<_> = last
        .iter()
        .map(|(name, part)| (name.as_str(), part.size))
        .collect();
    assert_eq!(
        parts,
        [("*/shop.sql", Some(900_000)), ("*/wiki.sql", Some(0))]
    );
}

/// A server with 25,000 objects of 100 bytes. Object 7 is the newest.
fn large_bucket(name: fn(i64) -> String) -> Fake {
    Fake::start(move |head| {
        let token = head.split_once("continuation-token=").map(|(_, rest)| rest);
        let page: i64 = token.map_or(0, |rest| rest.split('&').next().unwrap().parse().unwrap());
        let one = |number| {
            let time = Timestamp::from_second(if number == 7 { 90_000 } else { number });
            object(&name(number), 100, &time.unwrap().to_string())
        };
        let objects: String = (page * 1000..(page + 1) * 1000).map(one).collect();
        let (has_more, next) = (page < 24, page + 1);
        let next = format!(
            "<IsTruncated>{has_more}</IsTruncated><NextContinuationToken>{next}</NextContinuationToken>"
        );
        response(
            "200 OK",
            "",
            &format!("<ListBucketResult>{objects}{next}</ListBucketResult>"),
        )
    })
}

#[test]
fn a_large_mirror_is_one_backup_and_of_many_dumps_the_newest_are_kept() {
    let mirror = large_bucket(|number| format!("photos/{number:05}.jpg"));
    assert_eq!(read(&mirror, "").unwrap(), [(90_000, Some(2_500_000))]);
    assert_eq!(mirror.targets().len(), 25);

    let dumps = read(&large_bucket(|number| format!("db{number:05}x.sql")), "").unwrap();
    assert_eq!(
        (dumps.len(), dumps.last()),
        (objects::KEPT, Some(&(90_000, Some(100))))
    );
}

#[test]
fn many_dated_folders_stay_whole() {
    let server = large_bucket(|number| {
        let day = Timestamp::from_second(number / 70 * 86_400).unwrap();
        format!("{}/{number:05}.jpg", day.strftime("%F"))
    });
    let sizes = read(&server, "").unwrap().into_iter().map(|(_, size)| size);
    let whole = sizes.clone().filter(|size| *size == Some(7000));
    assert_eq!((sizes.len(), whole.count()), (358, 357));
}

#[test]
fn the_error_for_an_endless_list_says_how_to_shorten_it() {
    let server = Fake::start(|_| {
        let next =
            "<IsTruncated>true</IsTruncated><NextContinuationToken>x</NextContinuationToken>";
        response(
            "200 OK",
            "",
            &format!("<ListBucketResult>{next}</ListBucketResult>"),
        )
    });
    let failure = read(&server, "prefix: pg/").unwrap_err();
    let text = chain(&failure);
    assert!(
        text.contains("more than 1000 pages; use a longer `prefix`"),
        "{text}"
    );
    assert_eq!(
        (failure.kind, server.targets().len()),
        (FailureKind::Oversized, 1000)
    );
}

#[test]
fn a_wrong_configuration_is_refused() {
    let error = |text: &str| parse::<Config>("s3", text).unwrap_err().to_string();
    for (text, words) in [
        ("prefix: x", "missing key `bucket`"),
        ("bucket: dumps", "s3:https://HOST/BUCKET/PREFIX"),
        (
            "bucket: s3:https://minio.lan/dumps\nprefix: \"%H\"",
            "such as %Y, %m and %d",
        ),
        (
            "bucket: s3:https://minio.lan/dumps\nprefix: \"%\"",
            "such as %Y, %m and %d",
        ),
        (
            "bucket: s3:https://minio.lan/dumps\nsufix: x",
            "did you mean `suffix`",
        ),
    ] {
        assert!(error(text).contains(words), "{text}: {}", error(text));
    }
}
