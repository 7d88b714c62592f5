//! Who gets an answer, and that an order is carried out once or not at all.

use gjallarhorn_rig::discord::Fault;

use super::*;

const MAINTENANCE: [(&str, &str); 2] = [("host", "odin"), ("time", "1h")];

fn responses(discord: &Peer) -> Vec<u64> {
    discord.app.change(|state| {
        let is_response = |one: &&Value| {
            one["path"]
                .as_str()
                .is_some_and(|path| path.ends_with("/callback"))
        };
        let responses = state.exchanges.iter().filter(is_response);
        responses.filter_map(|one| one["status"].as_u64()).collect()
    })
}

#[test]
fn a_stranger_gets_no_answer_no_completion_and_no_button() -> Result<()> {
    let mut home = Home::prepare("")?;
    // The user in the field `owner` of a team's application is no person.
    home.discord.app.change(|state| state.has_team = true);
    home.connect()?;
    post(&home.router, "a", &[degraded("tank", "d1")])?;
    let alert = home.owner.ask("alert", &[])?;

    let mut sent = Vec::new();
    for (id, is_in_server) in [(9, true), (5, false)] {
        let mut stranger = home.discord.app.person(id);
        stranger.is_in_server = is_in_server;
        sent.push(stranger.command("maintenance", &MAINTENANCE)?);
        sent.push(stranger.begin("alert", "")?);
        sent.push(stranger.touch(&alert, "Until it is fixed")?);
    }
    assert_eq!(sent[0].response(), None);
    assert_eq!(responses(&home.discord), [204]);
    assert_eq!(home.router.log().matches("gets no answer").count(), 1);

    home.owner.is_in_server = false;
    assert!(home.owner.ask("house", &[])?.field("Muted").is_empty());
    home.is_clean()
}

#[test]
fn a_list_of_users_takes_the_place_of_the_owner_and_a_reload_changes_it() -> Result<()> {
    let home = Home::start("  users: ['5']\n")?;
    let guest = home.discord.app.person(5);
    guest.ask("house", &[])?;
    assert_eq!(home.owner.command("house", &[])?.response(), None);

    home.edit(|text| text.replace("['5']", "[]"))?;
    let refusal = format!("{:#}", home.reload().unwrap_err());
    assert!(
        refusal.contains("with an empty list nobody gets an answer"),
        "{refusal}"
    );

    home.edit(|text| text.replace("[]", &format!("[{OWNER}]")))?;
    home.reload()?;
    home.wait_for_connection()?;
    home.owner.ask("house", &[])?;
    assert_eq!(guest.command("house", &[])?.response(), None);
    Ok(())
}

#[test]
fn an_order_that_discord_does_not_confirm_is_not_carried_out_nor_answered_again() -> Result<()> {
    let home = Home::start("")?;
    let limited = Fault::Throttle(Duration::from_secs(60));
    home.discord
        .app
        .change(|state| state.responses_meet = Some(limited));
    assert_eq!(
        home.owner.command("maintenance", &MAINTENANCE)?.response(),
        None
    );

    // Each further refusal would count towards a ban of the webhook's address.
    let flood = Vec::from_iter((0..20).flat_map(|_| home.owner.command("house", &[])));
    assert_eq!(flood[0].response(), None);
    assert_eq!(responses(&home.discord), [429]);
    assert!(!status(&home.router)?.contains("No messages about"));
    home.is_clean()
}

#[test]
fn a_flood_gets_few_answers() -> Result<()> {
    let home = Home::start("")?;
    home.discord
        .app
        .change(|state| state.responses_meet = Some(Fault::Stall));
    let flood = Vec::from_iter((0..500).flat_map(|_| home.owner.command("house", &[])));
    assert_eq!(flood[0].response(), None);
    let stalled = home.discord.app.change(|state| state.stalled);
    assert!((1..=8).contains(&stalled), "{stalled}");

    post(&home.router, "a", &[degraded("tank", "d1")])?;
    shown(&home.discord, "pool tank").map(drop)
}

#[test]
fn of_two_routers_one_acts_and_the_other_learns_of_it() -> Result<()> {
    let mut home = Home::prepare("")?;
    let mut standby = router_beside(&home.discord, &home.folder, "")?;
    let partner =
        |other: &Router, role| format!("partner: {{url: '{}', role: {role}}}\n", other.url(""));
    home.edit(|text| text + &partner(&standby, "primary"))?;
    let text = gjallarhorn_suite::tree::read(&standby.config())?;
    std::fs::write(standby.config(), text + &partner(&home.router, "standby"))?;
    home.connect()?;
    standby.start()?;
    home.discord.app.wait_for_sessions(2)?;

    for router in [&home.router, &standby] {
        post(router, "a", &[degraded("tank", "d1")])?;
    }
    let muted = home
        .owner
        .press(&home.owner.ask("alert", &[])?, "Until it is fixed")?;
    until("the standby to know", DEFAULT_TIMEOUT, || {
        status(&standby)
            .ok()
            .filter(|text| text.contains("🔕 until"))
    })?;
    until("both responses", DEFAULT_TIMEOUT, || {
        (responses(&home.discord).len() == 4).then_some(())
    })?;
    assert_eq!(
        (home.router.log() + &standby.log())
            .matches("pressed")
            .count(),
        1
    );

    home.router.kill()?;
    has(
        &home.owner.press(&muted, "Undo the 🔕")?,
        "Until it is fixed",
    );
    home.is_clean()
}

#[test]
fn the_token_goes_to_no_gateway_without_tls_and_into_no_log() -> Result<()> {
    let home = Home::prepare("")?;
    let (plain, authority) = (
        format!("http://{}", home.discord.address()),
        home.folder.path().join("ca.pem"),
    );
    let secure = home.discord.tls_url();
    let (secure, _) = secure.split_once("/api").context("no path")?;
    std::fs::write(&authority, home.discord.ca_pem())?;
    home.edit(|text| {
        let own = format!(
            "api_url: {secure}\n  extra_root_file: {}",
            authority.display()
        );
        text.replace(
            &format!("api_url: {plain}\n  allow_http_loopback: true"),
            &own,
        )
    })?;

    let serve = home.router.program("serve")?.arg("--log.level=trace");
    let mut router = serve.start()?;
    router.wait_for_line("http:// is not allowed here", DEFAULT_TIMEOUT)?;
    assert_eq!(home.discord.app.change(|state| state.connections), 0);

    // A failed request has the token of its interaction in its URL.
    let gateway = secure.replace("https", "wss");
    home.discord.app.change(|state| state.gateway_url = gateway);
    home.discord.app.wait_for_sessions(1)?;
    has(&home.owner.ask("house", &[])?, "Router on ");
    home.discord
        .app
        .change(|state| state.responses_meet = Some(Fault::Throttle(Duration::ZERO)));
    home.owner.command("house", &[])?;
    router.wait_for_line("has not taken the answer", DEFAULT_TIMEOUT)?;
    assert!(!router.log().contains("planted"), "{}", router.log());
    Ok(())
}

#[test]
fn a_router_without_the_key_opens_no_connection_and_points_to_no_command() -> Result<()> {
    let discord = Peer::start(Limits::brisk())?;
    let wiring = Wiring {
        settle: "0s",
        ..Wiring::default()
    };
    let mut router = Router::prepare(&wiring.to_discord(&discord))?;
    router.start()?;
    post(&router, "a", &[degraded("tank", "d1")])?;
    assert!(
        !shown(&discord, "pool tank")?
            .everything()
            .contains("/alert")
    );
    assert_eq!(
        discord
            .app
            .change(|state| (state.connections, state.exchanges.len())),
        (0, 0)
    );
    Ok(())
}
