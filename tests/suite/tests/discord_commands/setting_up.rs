//! From a pasted token to the first command: with `setup`, and with the chart's Secret.

use gjallarhorn_rig::discord::application::ID;
use gjallarhorn_rig::place::program;
use gjallarhorn_rig::terminal::Terminal;

use super::*;

fn link(discord: &Peer) -> String {
    let server = discord.address();
    format!(
        "http://{server}/oauth2/authorize?client_id={ID}&integration_type=1&scope=applications.commands"
    )
}

#[test]
#[ignore = "needs root"]
fn setup_takes_a_token_and_waits_for_the_first_command() -> Result<()> {
    let discord = Peer::start(Limits::brisk())?;
    let mut router = Router::prepare(&Wiring::default().to_discord(&discord))?;
    let (program, config) = (program("gjallarhorn-router")?, router.config());
    let mut terminal = Terminal::start(&format!(
        "{} setup --config {}",
        program.display(),
        config.display()
    ))?;
    for question in [
        "Discord webhook URL",
        "Mail server",
        "ntfy topic",
        "Slack bot token",
        "Telegram bot token",
        "another machine?",
        "URL of Prometheus",
        "URL of Alertmanager",
        "URL for these requests",
    ] {
        terminal.answer(question, "")?;
    }
    terminal.answer("Token of that bot", "planted-wrong-token")?;
    until("the refusal", DEFAULT_TIMEOUT, || {
        terminal
            .screen()
            .contains("Discord refuses the token")
            .then_some(())
    })?;
    terminal.answer("Token of that bot", TOKEN)?;
    for question in [
        "Turn reactions on?",
        "weekly report?",
        "Change them?",
        "Did your phone ring?",
    ] {
        terminal.answer(question, "")?;
    }
    until("the link", DEFAULT_TIMEOUT, || {
        terminal.screen().contains(&link(&discord)).then_some(())
    })?;

    router.start()?;
    discord.app.wait_for_sessions(1)?;
    assert!(!terminal.screen().contains("was answered"));
    discord.app.person(OWNER).ask("house", &[])?;
    let (ended, screen) = terminal.end()?;
    assert!(
        ended.success() && screen.contains("Your command was answered"),
        "{screen}"
    );
    assert!(!screen.contains("planted"), "{screen}");

    let token = config.with_file_name("discord-token");
    assert!(token.exists());
    router
        .program("setup")?
        .args(["--undo", "--yes"])
        .run(DEFAULT_TIMEOUT)?;
    assert!(!token.exists());
    Ok(())
}

/// The chart names a file that is there only if the Secret has the key.
#[test]
fn with_the_chart_the_key_of_the_secret_is_enough_and_check_prints_the_link() -> Result<()> {
    let home = Home::prepare("")?;
    let (file, named) = (home.folder.path().join("bot-token"), home.token_file());
    let chart = json!({"botTokenFile": file}).to_string();
    let in_pod = |verb| anyhow::Ok(home.router.program(verb)?.env("GJALLARHORN_CHART", &chart));
    let check = || -> Result<String> {
        let mut check = in_pod("check")?.start()?;
        check.ended(DEFAULT_TIMEOUT)?;
        Ok(check.log())
    };

    let with_section = gjallarhorn_suite::tree::read(&home.router.config())?;
    home.edit(|text| {
        text.split("discord_commands:")
            .next()
            .unwrap_or_default()
            .to_owned()
    })?;
    let mut router = in_pod("serve")?.start()?;
    router.wait_for_http(&home.router.url("/-/healthy"), 200, DEFAULT_TIMEOUT)?;
    assert!(!(check()? + &router.log()).contains("commands"));

    // Only the address of the fake Discord needs the section.
    std::fs::rename(&named, &file)?;
    home.edit(|_| with_section.replace(&format!("  token_file: {}\n", named.display()), ""))?;
    home.reload()?;
    home.wait_for_connection()?;
    let checked = check()?;
    assert!(
        checked.contains(&link(&home.discord)) && checked.contains("has answered none"),
        "{checked}"
    );

    home.owner.ask("house", &[])?;
    until("check to know", DEFAULT_TIMEOUT, || {
        check().ok().filter(|text| text.contains("was answered at"))
    })?;
    Ok(())
}
