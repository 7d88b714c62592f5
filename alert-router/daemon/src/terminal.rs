//! Output and questions on the terminal. The answers may also come from a pipe.

use std::io::{self, BufRead as _, IsTerminal as _, Read as _, Write as _};

use anyhow::{Context, Result, bail};
use gjallarhorn_service::secret::Secret;
use nix::sys::termios::{LocalFlags, SetArg, Termios, tcgetattr, tcsetattr};

/// The longest answer.
const LIMIT_BYTES: u64 = 4096;

/// Prints an answer; a reader that went away is no failure.
pub fn print(text: &str) {
    gjallarhorn_setup::show::print(text);
}

/// Asks for a text. Without an answer, `usual` is used, which is shown in brackets.
///
/// # Errors
/// Standard input has ended.
pub fn ask(question: &str, usual: &str) -> Result<String> {
    let shown = if usual.is_empty() { "none" } else { usual };
    prompt(&format!("{question} [{shown}]: "))?;
    let answer = line()?;
    Ok(if answer.is_empty() {
        usual.to_owned()
    } else {
        answer
    })
}

/// Asks for a secret, which the terminal does not show. `None` without an answer.
///
/// # Errors
/// Standard input has ended, or the terminal cannot be kept from showing the secret.
pub fn ask_secret(question: &str, usual: &str) -> Result<Option<Secret>> {
    let hidden = Hidden::begin()?;
    prompt(&format!("{question} (not shown) [{usual}]: "))?;
    let answer = line();
    if hidden.is_some() {
        print("\n");
    }
    drop(hidden);
    Ok(Some(answer?)
        .filter(|answer| !answer.is_empty())
        .map(Secret::new))
}

/// Asks a question with the answers yes and no.
///
/// # Errors
/// Standard input has ended.
pub fn ask_yes(question: &str, usual: bool) -> Result<bool> {
    loop {
        prompt(&format!(
            "{question} [{}]: ",
            if usual { "Y/n" } else { "y/N" }
        ))?;
        match line()?.to_lowercase().as_str() {
            "" => return Ok(usual),
            "y" | "yes" => return Ok(true),
            "n" | "no" => return Ok(false),
            _ => print("Answer y or n.\n"),
        }
    }
}

fn prompt(text: &str) -> Result<()> {
    print(text);
    io::stdout().flush().context("write to the terminal")
}

fn line() -> Result<String> {
    let mut bytes = Vec::new();
    io::stdin()
        .lock()
        .take(LIMIT_BYTES)
        .read_until(b'\n', &mut bytes)
        .context("read the answer")?;
    if bytes.is_empty() {
        print("\n");
        bail!("no answer, so nothing was changed. Run it in a terminal, or with --yes and flags");
    }
    Ok(String::from_utf8_lossy(&bytes).trim().to_owned())
}

/// While it exists, the terminal does not show what is typed.
struct Hidden(Termios);

impl Hidden {
    /// `None` if standard input is no terminal.
    fn begin() -> Result<Option<Hidden>> {
        let input = io::stdin();
        if !input.is_terminal() {
            return Ok(None);
        }
        let before = tcgetattr(&input).context("read the settings of the terminal")?;
        let mut silent = before.clone();
        silent.local_flags.remove(LocalFlags::ECHO);
        tcsetattr(&input, SetArg::TCSANOW, &silent).context("hide what is typed")?;
        Ok(Some(Hidden(before)))
    }
}

impl Drop for Hidden {
    fn drop(&mut self) {
        let _ = tcsetattr(io::stdin(), SetArg::TCSANOW, &self.0);
    }
}
