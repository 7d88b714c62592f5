//! Which modules of a crate import which others. It reads the text of the sources, without their
//! tests.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use anyhow::Result;
use regex_lite::Regex;

/// The path of a module below its crate, such as `["plan", "held"]`.
type Module = Vec<String>;

/// The modules of one crate.
#[derive(Debug, Default)]
pub struct Modules {
    /// The paths that each module names with `crate::`, `super::` or in a `use`.
    paths: BTreeMap<Module, Vec<String>>,
    /// Those of its paths that are in a `use` outside a function.
    imported: BTreeMap<Module, Vec<String>>,
}

impl Modules {
    /// Adds a file, given by its path below the crate's `src`.
    ///
    /// # Errors
    /// A pattern of this function is invalid.
    pub fn add(&mut self, file: &Path, text: &str) -> Result<()> {
        let without_ending = file.with_extension("");
        let parts = without_ending
            .iter()
            .map(|part| part.to_string_lossy().into_owned());
        let mut module = Module::from_iter(parts);
        let is_test =
            |part: &String| part.ends_with("tests") || part == "testing" || part == "sample";
        if module.iter().any(is_test) || module == ["main"] {
            return Ok(());
        }
        module.pop_if(|last| last == "mod" || last == "lib");

        let tests = Regex::new(r"#\[cfg\(test\)\]\n(pub\S* )?mod \w+ \{")?;
        let code = tests.split(text).next().unwrap_or_default();
        let code = Regex::new("//.*")?.replace_all(code, "");

        let import = Regex::new(r"(?m)^( *)(?:pub\S* )?use ([^;]+);")?;
        let (mut imported, mut paths) = (Vec::new(), Vec::new());
        for found in import.captures_iter(&code) {
            expand("", &found[2], &mut paths);
            if found[1].is_empty() {
                expand("", &found[2], &mut imported);
            }
        }
        let rest = import.replace_all(&code, "");
        let inline = Regex::new(r"\b(crate|super)(::\w+)+")?;
        paths.extend(inline.find_iter(&rest).map(|path| path.as_str().to_owned()));

        self.imported.insert(module.clone(), imported);
        self.paths.insert(module, paths);
        Ok(())
    }

    /// Each import as the names of two modules. A module may use what its parents define.
    #[must_use]
    pub fn imports(&self) -> BTreeSet<(String, String)> {
        let mut imports = BTreeSet::new();
        for (module, paths) in &self.paths {
            let owners = paths.iter().filter_map(|path| self.owner(module, path));
            for owner in owners.filter(|owner| !module.starts_with(owner)) {
                imports.insert((module.join("::"), owner.join("::")));
            }
        }
        imports
    }

    /// The imports that are a part of a cycle, as sentences.
    #[must_use]
    pub fn cycles(&self) -> Vec<String> {
        let imports = self.imports();
        let reaches = |start: &String, goal: &String| {
            let (mut seen, mut open) = (BTreeSet::new(), vec![start]);
            while let Some(module) = open.pop() {
                let next = imports.iter().filter(|(from, _)| from == module);
                open.extend(next.map(|(_, to)| to).filter(|to| seen.insert(*to)));
            }
            seen.contains(goal)
        };

        let in_cycle = imports.iter().filter(|(from, to)| reaches(to, from));
        in_cycle
            .map(|(from, to)| format!("{from} imports {to}"))
            .collect()
    }

    /// The module that defines what `path` names in the module `from`; `None` for another crate.
    fn owner(&self, from: &Module, path: &str) -> Option<Module> {
        let mut module = from.clone();
        let without_alias = path.split(" as ").next()?;
        for (index, part) in without_alias.split("::").enumerate() {
            let child = [&module[..], &[part.to_owned()]].concat();
            match part {
                "crate" => module.clear(),
                "super" => drop(module.pop()),
                "self" => {}
                _ if self.paths.contains_key(&child) => module = child,
                _ if index == 0 => return None,
                _ => {
                    // The module may only pass the item on.
                    let mut imported = self.imported.get(&module)?.iter();
                    let passed_on = imported.find(|other| other.ends_with(&format!("::{part}")));
                    return match passed_on {
                        Some(other) => self.owner(&module, other),
                        None => Some(module),
                    };
                }
            }
        }
        Some(module)
    }
}

/// Adds each path of a `use`, such as `a::b` and `a::c as d` for `a::{b, c as d}`.
fn expand(prefix: &str, tree: &str, paths: &mut Vec<String>) {
    let Some((head, list)) = tree.trim().split_once('{') else {
        if !tree.trim().is_empty() {
            paths.push(format!("{prefix}{}", tree.trim()));
        }
        return;
    };

    let mut depth = 0;
    let is_separator = |letter| {
        depth += i32::from(letter == '{') - i32::from(letter == '}');
        letter == ',' && depth == 0
    };
    for branch in list.strip_suffix('}').unwrap_or(list).split(is_separator) {
        expand(&format!("{prefix}{head}"), branch, paths);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cycle_is_found_through_a_list_a_full_path_and_a_module_that_passes_an_item_on() {
        let mut modules = Modules::default();
        for (file, text) in [
            ("lib.rs", "pub use c::C;"),
            ("a/mod.rs", "use crate::{b::{B, Other as _}, d};"),
            ("b.rs", "fn b() { crate::C::new(); } // crate::d::D"),
            ("c.rs", "use std::a;\nuse super::a::A;"),
            ("d.rs", "#[cfg(test)]\nmod tests {\n    use crate::a::A;\n}"),
        ] {
            modules.add(Path::new(file), text).unwrap();
        }
        assert_eq!(
            modules.cycles(),
            ["a imports b", "b imports c", "c imports a"]
        );
    }
}
