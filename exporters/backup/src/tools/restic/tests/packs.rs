//! Trees and chunks in a repository of a test. Each blob has a pack and an index file of its own.

use super::*;

/// The name of the pack of a blob with this content.
pub(super) fn pack_of(content: &str) -> String {
    let pack = Id::of(&encrypt(&KEY, content.as_bytes())).to_string();
    format!("data/{}/{pack}", &pack[..2])
}

impl Memory {
    pub(super) fn blob(&self, kind: &str, content: &str) -> Id {
        let (id, stored) = (
            Id::of(content.as_bytes()),
            encrypt(&KEY, content.as_bytes()),
        );
        let blob = json!({"id": id, "type": kind, "offset": 0, "length": stored.len()});
        let index = encrypt(
            &KEY,
            format!(
                r#"{{"packs":[{{"id":"{}","blobs":[{blob}]}}]}}"#,
                Id::of(&stored)
            )
            .as_bytes(),
        );
        self.put(&format!("index/{}", Id::of(&index)), index);
        self.put(&pack_of(content), stored);
        id
    }

    /// Stores files whose content is their name, and returns the tree at the top.
    pub(super) fn tree(&self, files: &[&str]) -> Id {
        let (mut nodes, mut folders) = (Vec::new(), BTreeMap::<&str, Vec<&str>>::new());
        for file in files {
            if let Some((folder, rest)) = file.split_once('/') {
                folders.entry(folder).or_default().push(rest);
            } else {
                nodes.push(
                    json!({"name": file, "type": "file", "size": file.len(), "content": [self.blob("data", file)]}),
                );
            }
        }
        nodes.extend(folders.iter().map(
            |(name, files)| json!({"name": name, "type": "dir", "subtree": self.tree(files)}),
        ));
        self.blob("tree", &json!({"nodes": nodes}).to_string())
    }
}
