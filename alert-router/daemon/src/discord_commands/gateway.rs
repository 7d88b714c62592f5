//! One session at Discord's gateway: the WebSocket, the login and the heartbeats.
//!
//! A session is never resumed, because a command that is replayed has expired by then. tungstenite
//! logs whole frames, with the token, through the crate `log`. No logger may be installed for that.
//!
//! Source: Discord's API documentation, "Gateway" and "Gateway Close Event Codes".

use std::time::Duration;

use futures_util::{SinkExt as _, StreamExt as _};
use gjallarhorn_client::{Method, Request, Upgraded};
use serde_json::{Value, json};
use tokio::time::{Instant, timeout, timeout_at};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::handshake::{client::generate_key, derive_accept_key};
use tokio_tungstenite::tungstenite::protocol::{Role, WebSocketConfig};
use tokio_tungstenite::tungstenite::{Error, Message};

use super::application::{Discord, unreachable};
use super::frame::{Frame, Interaction, Says};
use super::trouble::Trouble;

/// The largest frame. A press has its whole message, which takes some 20 kB.
const MAX_FRAME: usize = 1 << 20;
/// How long the gateway may take to greet, to confirm a login, and to take a frame.
const DEADLINE: Duration = Duration::from_secs(30);

/// A connection on which the router has logged in.
pub(super) struct Session {
    socket: WebSocketStream<Upgraded>,
    interval: Duration,
    next_heartbeat: Instant,
    awaits_arrival: bool,
    sequence: Option<u64>,
}

impl Session {
    /// Connects and logs in.
    pub(super) async fn open(discord: &Discord, url: &str) -> Result<Session, Trouble> {
        let mut session = Session {
            socket: connect(discord, url).await?,
            interval: DEADLINE,
            next_heartbeat: Instant::now(),
            awaits_arrival: false,
            sequence: None,
        };
        let Ok(Ok(Says::Hello(interval))) = timeout(DEADLINE, session.receive()).await else {
            return Err(unreachable("its gateway does not greet"));
        };
        session.interval = interval;
        session.next_heartbeat = Instant::now() + interval / 2;

        // Without intents, Discord sends nothing of servers, members or their messages.
        let properties = json!({"os": "linux", "browser": "gjallarhorn", "device": "gjallarhorn"});
        let login =
            json!({"token": discord.token.reveal(), "intents": 0, "properties": properties});
        session.send(2, login).await?;

        let ready = async {
            while session.next_news().await? != Says::Ready {}
            Ok::<(), Trouble>(())
        };
        let ready = timeout(DEADLINE, ready).await;
        ready.map_err(|_| dropped("the login is not confirmed"))??;
        Ok(session)
    }

    /// Waits for a person.
    pub(super) async fn next_interaction(&mut self) -> Result<Interaction, Trouble> {
        loop {
            if let Says::Interaction(interaction) = self.next_news().await? {
                return Ok(*interaction);
            }
        }
    }

    /// The next frame that is not about the connection itself. Sends the heartbeats meanwhile.
    async fn next_news(&mut self) -> Result<Says, Trouble> {
        loop {
            // In a flood, the socket is always ready. Alerts are delivered on this thread too.
            tokio::task::yield_now().await;

            if Instant::now() >= self.next_heartbeat {
                if self.awaits_arrival {
                    return Err(dropped("a heartbeat is not answered"));
                }
                self.awaits_arrival = true;
                self.next_heartbeat = Instant::now() + self.interval;
                self.send(1, self.sequence.into()).await?;
            }

            let Ok(says) = timeout_at(self.next_heartbeat, self.receive()).await else {
                continue;
            };
            match says? {
                Says::HeartbeatArrived => self.awaits_arrival = false,
                Says::SendHeartbeat => self.send(1, self.sequence.into()).await?,
                Says::Reconnect => return Err(dropped("Discord asks for a new one")),
                news => return Ok(news),
            }
        }
    }

    async fn receive(&mut self) -> Result<Says, Trouble> {
        match self.socket.next().await {
            Some(Ok(Message::Text(text))) => {
                let frame = Frame::read(&text);
                self.sequence = frame.sequence.or(self.sequence);
                Ok(frame.says)
            }
            Some(Ok(Message::Close(Some(close)))) => Err(match close.code.into() {
                4004 => Trouble::Refused,
                code @ 4010..=4014 => Trouble::Forbidden(code),
                code => dropped(&format!("it is closed with the code {code}")),
            }),
            Some(Err(Error::Capacity(_))) => Err(dropped("a frame is larger than 1 MiB")),
            // The text of an error may quote a frame.
            None | Some(Ok(Message::Close(None)) | Err(_)) => Err(dropped("it breaks off")),
            Some(Ok(_)) => Ok(Says::Other),
        }
    }

    async fn send(&mut self, code: u8, data: Value) -> Result<(), Trouble> {
        let frame = Message::text(json!({"op": code, "d": data}).to_string());
        match timeout(DEADLINE, self.socket.send(frame)).await {
            Ok(Ok(())) => Ok(()),
            _ => Err(dropped("it takes no frame")),
        }
    }
}

/// Opens the WebSocket with our client, which has the proxy and the certificates. That refuses a
/// URL without TLS, unless `allow_http_loopback` is set and the URL is of this machine.
async fn connect(discord: &Discord, url: &str) -> Result<WebSocketStream<Upgraded>, Trouble> {
    let url = url.trim_end_matches('/').replacen("ws", "http", 1) + "/?v=10&encoding=json";
    let key = generate_key();
    let mut request = Request::new(Method::GET, &url).map_err(unreachable)?;
    for (name, value) in [
        ("connection", "Upgrade"),
        ("upgrade", "websocket"),
        ("sec-websocket-version", "13"),
        ("sec-websocket-key", &key),
    ] {
        request = request.header(name, value).map_err(unreachable)?;
    }

    let (headers, stream) = discord.client.upgrade(request).await.map_err(unreachable)?;
    let accepted = headers.get("sec-websocket-accept");
    if accepted.is_none_or(|accepted| *accepted != derive_accept_key(key.as_bytes())) {
        return Err(unreachable("its gateway is no WebSocket server"));
    }

    let limits = WebSocketConfig::default()
        .read_buffer_size(4096)
        .max_frame_size(Some(MAX_FRAME))
        .max_message_size(Some(MAX_FRAME));
    Ok(WebSocketStream::from_raw_socket(stream, Role::Client, Some(limits)).await)
}

fn dropped(why: &str) -> Trouble {
    Trouble::Dropped(why.to_owned())
}
