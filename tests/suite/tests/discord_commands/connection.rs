//! The connection breaks, or never comes about. Alerts arrive all the same.

use gjallarhorn_rig::discord::application::State;

use super::*;

const WARNING: &str = "commands in Discord do not work";
/// Longer than the first pause between two attempts.
const NO_RETRY: Duration = Duration::from_secs(7);

fn warning(home: &Home, cause: &str) -> Result<Message> {
    let found = home
        .discord
        .wait_for_message(cause, 4 * DEFAULT_TIMEOUT, |message| {
            let line = message.content();
            line.starts_with('🟠') && line.contains(WARNING) && line.contains(cause)
        });
    found.with_context(|| home.router.log())
}

fn wait_for_mark(home: &Home, warning: &Message, mark: char) -> Result<()> {
    let has_it =
        |message: &Message| message.id == warning.id && message.content().starts_with(mark);
    let found = home
        .discord
        .wait_for_message("its end", 3 * DEFAULT_TIMEOUT, has_it);
    found.map(drop).with_context(|| home.router.log())
}

fn requests(home: &Home, method: &str) -> usize {
    let of_method = |state: &mut State| {
        state
            .exchanges
            .iter()
            .filter(|one| one["method"] == method)
            .count()
    };
    home.discord.app.change(of_method)
}

#[test]
fn a_wrong_token_is_tried_once_and_is_one_warning_until_the_right_one_comes() -> Result<()> {
    let mut home = Home::prepare("")?;
    std::fs::write(home.token_file(), "wrong-token")?;
    home.router.start()?;
    let warned = warning(&home, "Discord refuses the token")?;
    never("a second request", NO_RETRY, || {
        (requests(&home, "GET") > 1).then_some(())
    })?;

    home.router.kill()?;
    home.router.start()?;
    post(&home.router, "a", &[degraded("tank", "d1")])?;
    assert!(
        !shown(&home.discord, "pool tank")?
            .everything()
            .contains("/alert")
    );

    // The router finds it without a reload.
    std::fs::write(home.token_file(), format!("Bot {TOKEN}\n"))?;
    wait_for_mark(&home, &warned, '✅')?;
    assert_eq!(
        home.rings()
            .iter()
            .filter(|line| line.contains(WARNING))
            .count(),
        1
    );
    home.is_clean()
}

#[test]
fn a_missing_token_stops_no_start_and_its_warning_ends_grey_with_the_section() -> Result<()> {
    let mut home = Home::prepare("")?;
    std::fs::remove_file(home.token_file())?;
    home.router.start()?;
    let warned = warning(&home, "cannot be read")?;

    home.edit(|text| {
        text.split("discord_commands:")
            .next()
            .unwrap_or_default()
            .to_owned()
    })?;
    home.reload()?;
    wait_for_mark(&home, &warned, '⚪')
}

#[test]
fn the_application_of_another_program_is_left_alone() -> Result<()> {
    let others = |state: &mut State| state.commands = vec![json!({"name": "play", "type": 1})];
    let endpoint = |state: &mut State| state.endpoint_url = Some("https://bot.example".into());
    let cases: [(fn(&mut State), _); 2] =
        [(others, "has other commands"), (endpoint, "Endpoint URL")];
    for (change, cause) in cases {
        let mut home = Home::prepare("")?;
        home.discord.app.change(change);
        home.router.start()?;
        warning(&home, cause)?;
        let logins = home.discord.app.change(|state| state.logins);
        assert_eq!(
            (requests(&home, "PUT"), requests(&home, "PATCH"), logins),
            (0, 0, 0)
        );
    }
    Ok(())
}

#[test]
fn a_crash_loop_leaves_a_hundred_logins_and_registers_once() -> Result<()> {
    let mut home = Home::prepare("")?;
    home.discord
        .app
        .change(|state| state.remaining_logins = 103);
    for _ in 0..3 {
        home.connect()?;
        home.router.kill()?;
    }
    for life in 1..=3 {
        home.router.start()?;
        let has_refused =
            || (home.router.log().matches("reason=\"few of").count() == life).then_some(());
        until("its refusal", DEFAULT_TIMEOUT, has_refused).with_context(|| home.router.log())?;
        warning(&home, "daily logins")?;
        home.router.kill()?;
    }
    assert_eq!(home.discord.app.change(|state| state.remaining_logins), 100);
    assert_eq!((requests(&home, "PUT"), requests(&home, "PATCH")), (1, 1));
    home.is_clean()
}

#[test]
fn after_a_final_close_code_there_is_no_further_login() -> Result<()> {
    for (code, cause) in [(4004, "refuses the token"), (4012, "code 4012")] {
        let home = Home::start("")?;
        home.discord.app.close(Some(code));
        warning(&home, cause)?;
        never("a login", NO_RETRY, || {
            home.discord
                .app
                .change(|state| (state.logins > 1).then_some(()))
        })?;
    }
    Ok(())
}

#[test]
fn a_connection_that_ends_or_is_dead_is_replaced_without_a_warning() -> Result<()> {
    type Trouble = fn(&Peer);
    let troubles: [(&str, Trouble); 6] = [
        ("it breaks off", |peer| peer.app.close(None)),
        ("the code 4009", |peer| peer.app.close(Some(4009))),
        ("asks for a new one", |peer| {
            peer.app.send(r#"{"op": 7, "d": null}"#)
        }),
        ("asks for a new one", |peer| {
            peer.app.send(r#"{"op": 9, "d": false}"#)
        }),
        ("larger than 1 MiB", |peer| {
            peer.app.send(&" ".repeat(2 << 20))
        }),
        ("heartbeat is not answered", |peer| {
            peer.app.change(|state| state.hangs = true)
        }),
    ];
    let play = |(reason, trouble): (&str, fn(&Peer))| -> Result<()> {
        let mut home = Home::prepare("")?;
        home.discord
            .app
            .change(|state| state.heartbeat = Duration::from_secs(3));
        home.connect()?;
        home.discord.app.send("no JSON");
        trouble(&home.discord);
        let noticed = || home.router.log().contains(reason).then_some(());
        until(reason, DEFAULT_TIMEOUT, noticed).with_context(|| home.router.log())?;
        home.discord.app.change(|state| state.hangs = false);

        home.wait_for_connection()?;
        home.owner.ask("house", &[])?;
        ensure!(home.rings().is_empty(), "{:?}", home.rings());
        home.is_clean()
    };
    std::thread::scope(|scope| {
        let played = troubles.map(|trouble| scope.spawn(move || play(trouble)));
        played
            .into_iter()
            .try_for_each(|one| one.join().ok().context("a panic")?)
    })
}
