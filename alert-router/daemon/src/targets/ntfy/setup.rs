//! The part of `setup` for ntfy.

use std::collections::BTreeMap;
use std::path::PathBuf;

use anyhow::Result;

use super::Ntfy;
use crate::targets::setup::{Kind, Setup, check, existing_or, scalar};

const QUESTION: &str = "URL of an ntfy topic, such as https://ntfy.sh/TOPIC";

/// The flags of `setup`.
#[derive(Clone, Debug, Default, clap::Args)]
#[group(skip)]
pub struct Flags {
    /// File with the URL of an ntfy topic, such as https://ntfy.sh/TOPIC
    #[arg(long, value_name = "FILE")]
    pub ntfy_topic_url_file: Option<PathBuf>,
}

impl Kind for BTreeMap<String, Ntfy> {
    type Flags = Flags;

    fn set_up(&mut self, flags: &Flags, setup: &mut Setup) -> Result<()> {
        setup.secret(
            flags.ntfy_topic_url_file.as_deref(),
            QUESTION,
            !self.is_empty(),
            |setup, url| {
                let name = existing_or(self, "ntfy");
                let mut target = self.get(&name).cloned().unwrap_or_else(|| Ntfy {
                    topic_url_file: setup.new_file("ntfy-topic"),
                    token_file: None,
                    allow_http: url.is_plain_http(),
                    extra_root_file: None,
                });
                let file = std::mem::replace(&mut target.topic_url_file, url.place.clone());
                check(&BTreeMap::from([(name.clone(), target.clone())]), Some(url))?;
                target.topic_url_file = setup.store(file, "ntfy-topic", url);
                self.insert(name, target);
                Ok(())
            },
        )
    }

    fn text(&self) -> String {
        let target = |(name, ntfy): (&String, &Ntfy)| {
            let http = if ntfy.allow_http {
                "    allow_http: true\n"
            } else {
                ""
            };
            format!(
                "  {name}:\n    topic_url_file: {}\n{http}",
                scalar(&ntfy.topic_url_file.to_string())
            )
        };
        self.iter().map(target).collect()
    }
}
