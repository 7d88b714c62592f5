//! Writes the files and reloads their readers, or puts everything back.
//!
//! Each file is replaced at once, after the files that it names, and a configuration only after its
//! server's own tool has accepted it. So all servers can start at any moment.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, anyhow};
use gjallarhorn_service::whole_file;

use crate::plan::File;
use crate::show::{print, without_secrets};
use crate::{disk, system};

/// A change that failed.
#[derive(Debug)]
pub struct Failed {
    /// Why, and what has become of the files.
    pub error: anyhow::Error,
    /// Whether all files are as they were.
    pub is_restored: bool,
}

/// Changes all files or none, and reloads nothing.
pub fn write_all<R: Copy>(files: &[File<R>]) -> Result<()> {
    change(files, &BTreeSet::new(), |_| Ok(())).map_err(|failed| failed.error)
}

/// Changes the files in their order, and reloads these readers.
pub fn change<R: Copy>(
    files: &[File<R>],
    readers: &BTreeSet<R>,
    reload: impl Fn(R) -> Result<()>,
) -> Result<(), Failed> {
    let mut reloaded = Vec::new();
    let done = files.iter().try_for_each(write).and_then(|()| {
        readers.iter().try_for_each(|reader| {
            reloaded.push(*reader);
            reload(*reader)
        })
    });
    let Err(error) = done else { return Ok(()) };
    print("This failed, so the files are restored.\n");
    // A text that is not ours is that of somebody who has just edited the file.
    let is_changed = |file: &&File<R>| {
        !disk::read(&file.path).is_ok_and(|now| now == file.old || now != file.new)
    };
    if let Err(second) = files
        .iter()
        .rev()
        .filter(is_changed)
        .try_for_each(|file| file.write(file.old.as_deref()))
    {
        let error =
            anyhow!("{error:#}\nNot everything could be restored: {second:#}\nTry `setup --undo`");
        return Err(Failed {
            error,
            is_restored: false,
        });
    }
    for error in reloaded
        .into_iter()
        .filter_map(|reader| reload(reader).err())
    {
        print(&format!("With the old files too: {error:#}\n"));
    }
    Err(Failed {
        error: anyhow!("{error:#}\nAll files are as they were before."),
        is_restored: true,
    })
}

fn write<R>(file: &File<R>) -> Result<()> {
    if disk::read(&file.path)? != file.old {
        return Err(anyhow!(
            "{} was changed by somebody else in the meantime",
            file.path.display()
        ));
    }
    // After `apt purge prometheus` there is nothing to check with.
    if let Some(text) = file
        .new
        .as_deref()
        .filter(|_| file.check.first().is_some_and(|tool| has_tool(tool)))
    {
        // Beside the file, because paths in it may be relative.
        let draft = whole_file::write_for_check(&file.path, text, file.rights)
            .with_context(|| format!("write beside {}", file.path.display()))?;
        let checked = check(file, &draft);
        let _ = fs::remove_file(draft);
        checked?;
        let tool = file.check[0].rsplit('/').next().unwrap_or_default();
        print(&format!("{tool} accepts the new {}\n", file.path.display()));
    }
    file.write(file.new.as_deref())
}

/// Whether a program is installed.
pub fn has_tool(tool: &str) -> bool {
    system::run(60, &[tool, "--version"]).is_ok()
}

/// Lets the tool of a file check the text at this path.
pub fn check<R>(file: &File<R>, path: &Path) -> Result<()> {
    let command = [&file.check[..], &[path.display().to_string()]].concat();
    system::run(300, &command)
        .map(drop)
        .map_err(|error| anyhow!(without_secrets(&error.to_string(), file)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::Kind;

    /// A plan that changes `a`, creates `b` and deletes `c`.
    fn planned(folder: &Path) -> [File<()>; 3] {
        ["a", "c"]
            .iter()
            .for_each(|name| fs::write(folder.join(name), "old").unwrap());
        [("a", Some("new")), ("b", Some("new")), ("c", None)].map(|(name, new)| {
            let file = File::new(
                &folder.join(name),
                Kind::Own,
                (),
                "",
                new.map(str::to_owned),
            )
            .unwrap();
            file.with_rights(whole_file::Access::Public)
        })
    }

    fn texts(files: &[File<()>]) -> Vec<String> {
        files
            .iter()
            .map(|file| disk::read(&file.path).unwrap().unwrap_or("none".into()))
            .collect()
    }

    #[test]
    fn a_refused_reload_restores_every_file() {
        let folder = tempfile::tempdir().unwrap();
        let files = planned(folder.path());
        assert!(
            change(&files, &[()].into(), |()| Err(anyhow!("no")))
                .unwrap_err()
                .is_restored
        );
        assert_eq!(texts(&files), ["old", "none", "old"]);
        write_all(&files).unwrap();
        assert_eq!(texts(&files), ["new", "new", "none"]);
    }

    #[test]
    fn an_edit_during_the_question_is_kept() {
        let folder = tempfile::tempdir().unwrap();
        let files = planned(folder.path());
        fs::write(&files[2].path, "theirs").unwrap();
        assert!(
            write_all(&files)
                .unwrap_err()
                .to_string()
                .contains("changed by somebody else")
        );
        assert_eq!(texts(&files), ["old", "none", "theirs"]);
    }
}
