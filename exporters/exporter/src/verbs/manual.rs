//! `completions` and `man`, generated from the definition of the command line.

use std::process::ExitCode;

use clap_complete::Shell;

use super::print;
use crate::cli;

pub(super) fn completions(shell: Shell) -> anyhow::Result<ExitCode> {
    let mut text = Vec::new();
    clap_complete::generate(
        shell,
        &mut cli::command(),
        "gjallarhorn-exporter",
        &mut text,
    );
    print(&String::from_utf8_lossy(&text))?;
    Ok(ExitCode::SUCCESS)
}

pub(super) fn page() -> anyhow::Result<ExitCode> {
    let mut text = Vec::new();
    clap_mangen::Man::new(cli::command()).render(&mut text)?;
    print(&String::from_utf8_lossy(&text))?;
    Ok(ExitCode::SUCCESS)
}
