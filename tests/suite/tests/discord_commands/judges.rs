//! Two outside judges of the fake Discord: the library discord.py, and Discord's own description.

use gjallarhorn_rig::peer::given;
use gjallarhorn_rig::place::checkout;
use gjallarhorn_rig::process::Program;

use super::*;

/// The first run installs the packages.
const INSTALL: Duration = Duration::from_secs(300);

fn python(script: &str) -> Program {
    let folder = checkout().join("tests/suite/tests/discord_commands");
    Program::new(script, checkout().join("tests/rig/discord/python.sh")).arg(folder.join(script))
}

#[test]
#[ignore = "needs discord.py"]
fn discord_py_logs_in_and_answers_a_button() -> Result<()> {
    let discord = Peer::start(Limits::documented())?;
    let mut bot = python("bot.py")
        .arg(discord.address().to_string())
        .arg(TOKEN)
        .start()?;
    bot.wait_for_line("ready", INSTALL)?;

    let mut owner = discord.app.person(OWNER);
    owner.is_in_server = false;
    let question = owner.ask("ask", &[]).with_context(|| bot.log())?;
    bot.wait_for_line("waits for the button", DEFAULT_TIMEOUT)?;
    let answer = owner.press(&question, "Yes").with_context(|| bot.log())?;
    assert_eq!(
        (answer.content(), answer.is_private),
        ("owner has pressed", true)
    );
    assert_eq!(discord.app.change(|state| state.mistakes.clone()), [""; 0]);
    Ok(())
}

#[test]
#[ignore = "needs GJALLARHORN_DISCORD_OPENAPI"]
fn each_request_and_each_answer_follows_the_openapi_description() -> Result<()> {
    let mut home = Home::start("")?;
    post(
        &home.router,
        "a",
        &[degraded("tank", "d1"), degraded("usb", "d7")],
    )?;
    home.owner.begin("alert", "")?.choices()?;
    let alert = home.owner.press(&home.owner.ask("house", &[])?, "pool")?;
    home.owner.press(&alert, "Runbook")?;
    home.discord.app.change(|state| state.has_team = true);
    home.router.kill()?;
    home.connect()?;

    let file = home.folder.path().join("exchanges.json");
    std::fs::write(
        &file,
        home.discord
            .app
            .change(|state| json!(state.exchanges).to_string()),
    )?;
    let description = given("GJALLARHORN_DISCORD_OPENAPI")?;
    let judged = python("openapi.py")
        .arg(description)
        .arg(file)
        .run(INSTALL)?;
    assert_eq!(judged.trim(), "7 operations follow the description");
    Ok(())
}
