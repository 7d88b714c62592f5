//! The manual's line for cron compares a copy with rsync.

use super::*;

mod days;

/// Runs the line of the manual with folders of the test, and returns what the exporter says then.
fn verify(folder: &Path) -> Result<String> {
    let manual = fs::read_to_string(checkout().join("docs/backup/read-back.md"))?;
    let line = manual.lines().find(|line| line.contains("/rsync-verify "));
    let (_, command) = line
        .and_then(|line| line.split_once("root  "))
        .context("the line")?;
    let script = checkout().join("deploy/cluster/parts/offsite/rsync-verify");
    let command = command
        .replace(" run ", " run --state-dir state ")
        .replace(
            "/usr/share/gjallarhorn-exporter/rsync-verify",
            &script.display().to_string(),
        )
        .replace("/var/lib/", "")
        .replace("/srv/photos/", "original/")
        .replace("nas:photos/", "copy/");
    shell(
        folder,
        &format!(
            "{command} || true\ngjallarhorn-exporter once --role backup --config exporter.yaml --state-dir state"
        ),
    )
}

fn shell(folder: &Path, commands: &str) -> Result<String> {
    let exporter = program("gjallarhorn-exporter")?;
    let programs = exporter.parent().context("its folder")?.display();
    let commands = format!("PATH={programs}:$PATH\nexec 2>&1\n{commands}");
    let shell = Program::new("bash", "bash").args(["-ec", &commands]);
    shell.within(folder).run(DEFAULT_TIMEOUT)
}

fn has_failed(said: &str) -> bool {
    said.contains("backup_verify_failed_timestamp_seconds{")
}

#[test]
#[ignore = "needs rsync"]
fn a_corrupt_file_fails_until_it_is_repaired_and_a_changed_one_does_not() -> Result<()> {
    let temporary = temporary()?;
    let folder = temporary.path();
    shell(
        folder,
        r#"echo 'backup: {coverage: {datasets: false}, targets: {photos: {runs: {}}}}' >exporter.yaml
           mkdir -p original/2026 copy state
           for file in {1..40} ' a "b"' $'c\nd' -e; do echo "photo $file" >"original/2026/$file"; done
           touch -d 2026-01-01 original/2026/*"#,
    )?;
    assert!(has_failed(&verify(folder)?), "nothing was compared");
    shell(
        folder,
        "rsync -a original/ copy/ && echo 'photo X' >original/2026/1 && echo new >original/new && rm original/2026/2",
    )?;
    let mut compared = 0;
    for _ in 0..30 {
        let said = verify(folder)?;
        assert!(!has_failed(&said), "{said}");
        let count = said
            .lines()
            .find_map(|line| line.split_once("their copies: "));
        compared += count.context("a count")?.1.parse::<u32>()?;
    }
    assert!(compared >= 41, "{compared}");

    for content in ["photo X", "cut"] {
        shell(
            folder,
            &format!("echo '{content}' >copy/2026/7 && touch -r original/2026/7 copy/2026/7"),
        )?;
        let mut said = String::new();
        for _ in 0..30 {
            said = verify(folder)?;
            if has_failed(&said) {
                break;
            }
        }
        assert!(has_failed(&said) && said.contains("\n2026/7\n"), "{said}");
        assert!(has_failed(&verify(folder)?));
        shell(folder, "cp -a original/2026/7 copy/2026/")?;
        assert!(!has_failed(&verify(folder)?));
    }
    Ok(())
}

/// Options of a job, and its source. The folder `remote` is behind a shell that stands in for ssh.
const JOBS: [(&str, &str); 12] = [
    ("-a", "photos/ copy/"),
    ("-aq --delete", "photos copy"),
    ("-avzh --stats --progress", "photos/ copy"),
    ("-a --ignore-existing", "$PWD/photos copy/"),
    ("-r --size-only", "photos/ copy/"),
    ("-au --exclude cache/", "photos/ copy/"),
    (
        "-a --exclude=/photos/cache --exclude '*.tmp'",
        "photos copy/",
    ),
    (
        "-aHP --filter '- cache/' --bwlimit 90000",
        "./photos/ copy/",
    ),
    ("-aqze ./shell", "photos/ nas:copy/"),
    ("-a --rsh=./shell --delete-after", "nas:photos copy"),
    ("-a --link-dest ../nothing --log-file log", "photos/ copy/"),
    ("-rt --existing --ignore-times -i", "photos/ copy/"),
];
/// Makes 60 files with a seed, of which two are new.
const ORIGINAL: &str = r#"RANDOM=SEED
    printf '#!/bin/sh\nshift\nexec sh -c "$*"\n' >shell && chmod +x shell
    mkdir -p photos/{2025,'a b',cache,photos} copy nothing
    for file in {2025,'a b'}/{1..22} cache/{1..5} 2025/{1..3}.tmp photos/1 '#1' $'c\nd' 'e\#012' -f 'ü|ö'; do
      head -c $((RANDOM % 5000 + 1)) /dev/urandom >"photos/$file"
      touch -d "@$((1700000000 + RANDOM))" "photos/$file"
    done
    echo new | tee photos/new photos/2025/new"#;
/// What life does to a copy, whose files are in the array `copies`.
const HARM: [&str; 5] = [
    "true",
    r#"for file in "${copies[@]}"; do perl -0777 -i -pe 'substr($_, 0, 1) ^= "\x01"' "$file"; touch -d 2020-01-01 "$file"; done"#,
    r#"for file in "${copies[@]}"; do ((RANDOM % 2)) || rm "$file"; done"#,
    r#"file=${copies[RANDOM % ${#copies[@]}]}; touch -r "$file" time; perl -0777 -i -pe 'substr($_, 0, 1) ^= "\x01"' "$file"; touch -r time "$file""#,
    r#"file=${copies[RANDOM % ${#copies[@]}]}; touch -r "$file" time; : >"$file"; touch -r time "$file""#,
];

/// Whether the copy is the same as the original by `diff`, and whether a whole rotation passes.
fn judged(seed: usize, options: &str, folders: &str, harm: &str) -> Result<(bool, bool, String)> {
    let script = checkout().join("deploy/cluster/parts/offsite/rsync-verify");
    let temporary = temporary()?;
    let original = ORIGINAL.replace("SEED", &seed.to_string());
    let first = options.replace("--existing", "");
    let said = shell(
        temporary.path(),
        &format!(
            r#"{original}
               rsync {first} {folders} >/dev/null
               mapfile -d '' copies < <(find copy -type f ! -name new ! -path '*/cache/*' ! -name '*.tmp' -print0 | sort -z)
               {harm}
               [ -d copy/2025 ] && equal=copy || equal=copy/photos
               diff -rq -x cache -x '*.tmp' photos $equal >/dev/null && echo is-equal
               echo later >photos/later
               before=$(find photos copy -type f -printf '%p %s %T@\n')
               for run in {{1..30}}; do
                 '{}' state {options} {folders} || exit 0
                 (($(<state) > ${{last:-0}})) || break
                 last=$(<state)
               done
               [ "$before" = "$(find photos copy -type f -printf '%p %s %T@\n')" ] && echo has-passed"#,
            script.display()
        ),
    )?;
    Ok((said.contains("is-equal"), said.contains("has-passed"), said))
}

#[test]
#[ignore = "needs rsync"]
fn exactly_the_copies_that_are_equal_pass_a_rotation() -> Result<()> {
    let mut equal = 0;
    for (number, (options, folders)) in JOBS.into_iter().enumerate() {
        for (kind, harm) in HARM.into_iter().enumerate() {
            let (is_equal, has_passed, said) = judged(number * 10 + kind, options, folders, harm)?;
            assert_eq!(is_equal, has_passed, "{options} {folders}; {harm}\n{said}");
            equal += usize::from(is_equal);
        }
    }
    assert_eq!(equal, JOBS.len());
    Ok(())
}

#[test]
#[ignore = "needs rsync"]
fn one_matching_file_proves_nothing_and_other_layouts_are_refused() -> Result<()> {
    let script = checkout().join("deploy/cluster/parts/offsite/rsync-verify");
    let temporary = temporary()?;
    shell(
        temporary.path(),
        "mkdir home many && touch -d 2026-01-01 {home,many}/{1..300}.jpg home/letter many/{1..3000}
         rsync -a --exclude '*.jpg' home/ copy/ && rsync -a --exclude '*.jpg' many/ most/",
    )?;
    for (arguments, words) in [
        ("home/ copy/", "300 of the 301 files"),
        ("home copy", "300 of the 301 files"),
        ("many/ most/", "300 of the 3300 files"),
        ("-aR home copy/", "with -R, COPY is not the same"),
        ("home/le* home/1.* copy/", "it takes one SOURCE"),
    ] {
        let command = format!("! '{}' state {arguments}", script.display());
        let said = shell(temporary.path(), &command)?;
        assert!(said.contains(words), "{said}");
    }
    Ok(())
}
