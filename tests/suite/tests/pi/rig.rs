//! Tests the emulated board itself.

use anyhow::Result;
use gjallarhorn_rig::pi::Pi;
use gjallarhorn_rig::wait::{DEFAULT_TIMEOUT, until};

#[test]
#[ignore = "needs an emulated Raspberry Pi"]
fn the_fake_firmware_answers_like_a_real_one() -> Result<()> {
    let pi = Pi::start("odrerir", &[], &[])?;
    pi.set_firmware("throttled", "0x5")?;
    let output = pi.shell(
        "ask /dev/vcio get_throttled tag:00030046:0 tag:00030047:3:0 tag:00030099:0 nonsense",
    )?;
    for line in [
        "get_throttled: throttled=0x50005",
        "tag:00030046:0: 0x50005",
        "tag:00030047:3:0: 0x3 0x47868c00",
        "tag:00030099:0: EINVAL",
        "nonsense: error=1 error_msg=\"Command not registered\"",
    ] {
        assert!(
            output.lines().any(|one| one == line),
            "no `{line}` in:\n{output}"
        );
    }
    let output = pi.shell(
        "ask /dev/vcio_gencmd tag:00030046:0 'measure_clock arm'; su nobody -c 'ask /dev/vcio_gencmd version'",
    )?;
    assert_eq!(
        output,
        "tag:00030046:0: EPERM\nmeasure_clock arm: frequency(45)=1200000000\nversion: EACCES\n"
    );
    let asked = pi.asked()?;
    assert_eq!(
        asked.iter().filter(|one| one.outcome == "refused").count(),
        1,
        "{asked:?}"
    );
    let writing: Vec<_> = asked
        .iter()
        .filter(|one| one.writes())
        .map(|one| one.question.as_str())
        .collect();
    assert_eq!(writing, ["nonsense"], "an unknown command may write");
    pi.set_firmware("fault", "timeout")?;
    assert_eq!(
        pi.shell("ask /dev/vcio get_throttled")?,
        "get_throttled: ETIMEDOUT\n"
    );
    cannot_be_killed(&pi)
}

/// A call that hangs cannot be killed, and calls on the other device hang too.
fn cannot_be_killed(pi: &Pi) -> Result<()> {
    pi.set_firmware("fault", "hang")?;
    pi.shell(
        "ask /dev/vcio get_throttled & echo $! >/run/first; ask /dev/vcio_gencmd get_throttled & echo $! >/run/second",
    )?;
    until("a call that hangs", DEFAULT_TIMEOUT, || {
        pi.asked()
            .ok()?
            .into_iter()
            .find(|one| one.outcome == "hung")
    })?;
    let stuck = "kill -9 $(cat /run/first) $(cat /run/second); \
                 grep -h State /proc/$(cat /run/first)/status /proc/$(cat /run/second)/status";
    until("both calls to hang in the kernel", DEFAULT_TIMEOUT, || {
        pi.shell(stuck)
            .ok()
            .filter(|states| states.matches("D (disk sleep)").count() == 2)
    })?;
    pi.set_firmware("fault", "none")?;
    until("the end of both calls", DEFAULT_TIMEOUT, || {
        pi.shell("[ ! -d /proc/$(cat /run/first) ] && [ ! -d /proc/$(cat /run/second) ]")
            .ok()
    })
    .map(drop)
}
