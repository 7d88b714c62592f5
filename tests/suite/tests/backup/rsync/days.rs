//! A job and its check run for weeks, with the tools of Debian and with those of the CronJob.

use gjallarhorn_rig::peer::provide;

use super::*;

/// 40 old photos, and a clock that is at `day`. The job runs each night, and the check some seconds
/// earlier each time. The day's `LIFE` comes between the two.
const DAYS: &str = r#"mkdir photos copy
    for size in {1..40}; do truncate -s $size photos/$size.jpg; done
    touch -d 2020-01-01 photos/*
    date() { echo $((1800000000 + day * 86399)); }
    export -f date
    export day
    write() { for file; do echo $day >>"photos/$file"; touch -d "@$(date)" "photos/$file"; done; }
    for day in {0..LAST}; do
      rsync -a --delete JOB photos/ copy/
      LIFE
      ((day % EVERY)) || PATH=TOOLS:$PATH 'SCRIPT' state photos/ copy/ || { echo "failed on day $day"; break; }
    done"#;

/// What the checks have said, up to the first that failed.
fn live(tools: &Path, job: &str, life: &str, every: u32) -> Result<String> {
    let script = checkout().join("deploy/cluster/parts/offsite/rsync-verify");
    let commands = DAYS
        .replace("LAST", &(2 * every).max(12).to_string())
        .replace("EVERY", &every.to_string())
        .replace("JOB", job)
        .replace("LIFE", life)
        .replace("TOOLS", &tools.display().to_string())
        .replace("SCRIPT", &script.display().to_string());
    shell(temporary()?.path(), &commands)
}

/// A folder without programs, and one with those that Alpine has from busybox.
fn tools() -> Result<[TempDir; 2]> {
    let (busybox, alpine) = (provide("debian.sh", &["busybox-static"])?, temporary()?);
    shell(
        alpine.path(),
        &format!(
            "for tool in awk cat cut grep head mktemp mv rm sed touch wc; do ln -s \"$(find '{busybox}' -path '*/bin/busybox' -type f)\" $tool; done
             ./awk --help 2>&1 | grep BusyBox"
        ),
    )?;
    Ok([temporary()?, alpine])
}

const VIDEO: &str =
    "((day)) || { truncate -s 9M photos/film.mov; touch -d 2020-01-01 photos/film.mov; }";
const IMAGE: &str = "write disk.img";
const DUMPS: &str = "write dump-$day.sql; rm -f photos/dump-$((day - 3)).sql";
const ODD: &str = r"write $'a|b\n\\#012 \xff=.img'";

#[test]
#[ignore = "needs rsync"]
fn a_file_that_has_had_no_copy_for_a_week_fails() -> Result<()> {
    // The state is cut in the middle of its time.
    let cut = format!("{IMAGE}; ((day != 2)) || truncate -s 4 state.missing");
    // Up to 0.5.0 the state was only this number.
    let earlier = format!("{IMAGE}; ((day)) || echo 17 >state");
    // A file changes once, and the job's new exclude leaves its old copy there.
    let outdated = "((day)) || { cp photos/1.jpg copy/vault; write vault; }";
    for tools in tools()? {
        for (job, life, every, name, day) in [
            ("--max-size 1M", VIDEO, 1, "film.mov", 7),
            ("--exclude '*.img'", IMAGE, 1, "disk.img", 7),
            ("--exclude '*.img'", IMAGE, 7, "disk.img", 7),
            ("--exclude '*.img'", IMAGE, 30, "disk.img", 30),
            ("--exclude '*.img'", ODD, 1, "\na|b\\#012", 7),
            ("--exclude '*.img'", &cut, 1, "disk.img", 9),
            ("--exclude '*.img'", &earlier, 1, "disk.img", 7),
            ("--exclude vault", outdated, 1, "vault", 7),
            ("--exclude '*.sql'", DUMPS, 1, "dump-7.sql", 7),
        ] {
            let said = live(tools.path(), job, life, every)?;
            let end = format!("failed on day {day}\n");
            assert!(said.contains(name) && said.contains(&end), "{life}\n{said}");
        }
    }
    Ok(())
}

#[test]
#[ignore = "needs rsync"]
fn files_that_come_and_go_after_the_job_pass() -> Result<()> {
    let renamed =
        "if ((day)); then mv photos/as-of-$((day - 1)) photos/as-of-$day; else write as-of-0; fi";
    let rotated = "for old in 2 1 0; do [ ! -e photos/log.$old ] || mv photos/log.{$old,$((old + 1))}; done; write log.0";
    // The disk for the copy is plugged in once a week.
    let weekly = "$( ((day % 7 == 0)) || echo --dry-run)";
    let all = [IMAGE, DUMPS, ODD, renamed, rotated].join("\n");
    for tools in tools()? {
        for (job, every, checks) in [("", 1, 13), ("", 7, 3), ("", 30, 3), (weekly, 1, 13)] {
            let said = live(tools.path(), job, &all, every)?;
            assert_eq!(said.matches("Files with a copy").count(), checks, "{said}");
        }
    }
    Ok(())
}

#[test]
#[ignore = "needs rsync"]
fn the_home_folder_of_another_machine_can_be_the_source() -> Result<()> {
    let script = checkout().join("deploy/cluster/parts/offsite/rsync-verify");
    let temporary = temporary()?;
    // The stand-in for ssh refuses to list this whole machine.
    let said = shell(
        temporary.path(),
        &format!(
            r#"printf '#!/bin/sh\nshift\ncase "$*" in *" /") exit 1 ;; esac\ncd home && exec sh -c "$*"\n' >shell && chmod +x shell
               mkdir home && touch -d 2020-01-01 home/{{1..3}}.jpg
               rsync -ae ./shell nas: copy/
               '{}' state -e ./shell nas: copy/"#,
            script.display()
        ),
    )?;
    assert!(said.contains("Files with a copy: 3 of 3."), "{said}");
    Ok(())
}
