//! A disk that hangs, represented by a FIFO that nobody writes to.

use std::fs::OpenOptions;

use gjallarhorn_service::roles::Roles;
use nix::sys::stat::Mode;
use nix::unistd::mkfifo;

use super::*;

/// Only reached when something hangs.
const TIMEOUT: Duration = Duration::from_secs(30);

/// Scrapes until a page satisfies a condition.
async fn page_that(roles: &Roles, satisfies: impl Fn(&str) -> bool) -> String {
    let begun = Timestamp::now();
    loop {
        let page = roles.page(TIMEOUT).await;
        if satisfies(&page) {
            return page;
        }
        assert!(begun.elapsed() < TIMEOUT, "no such page: {page}");
        tokio::task::yield_now().await;
    }
}

#[tokio::test]
async fn a_disk_that_hangs_only_affects_the_checks_of_its_files() {
    let machine = Machine::with(&[
        ("proc/swaps", "Filename\n"),
        ("proc/sys/kernel/hostname", "odin\n"),
    ]);
    machine.put("var/lib/kubelet/cpu_manager_state", "{}");
    let fstab = machine.path().join("etc/fstab");
    mkfifo(&fstab, Mode::S_IRWXU).unwrap();
    let health = Health::new("test");
    let role = Arc::new(Node::new(
        &Config::default(),
        machine.path(),
        &health,
        &|_| None,
    ));
    let roles = Roles::start(vec![role], &health).unwrap();
    let page = page_that(&roles, |page| {
        ["hostname_valid", "swap_off"]
            .iter()
            .all(|one| check(page, one).is_some())
    })
    .await;
    assert_eq!(check(&page, "swap_off"), Some("1"));
    assert_eq!(
        check(&page, "swap_stays_off"),
        None,
        "it is unknown while the file hangs"
    );
    // The disk answers again: a writer opens the FIFO and closes it.
    tokio::task::spawn_blocking(move || OpenOptions::new().write(true).open(fstab).unwrap())
        .await
        .unwrap();
    page_that(&roles, |page| check(page, "swap_stays_off") == Some("1")).await;
}
