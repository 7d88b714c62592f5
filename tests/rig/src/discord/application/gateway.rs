//! One connection to the gateway. Source: Discord's API documentation, "Gateway" and "Gateway Close
//! Event Codes".

use std::collections::VecDeque;
use std::time::{Duration, Instant};

use futures_util::{SinkExt as _, StreamExt as _};
use serde_json::{Value, json};
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::protocol::CloseFrame;

use super::{Application, ID, State, user};
use crate::discord::server::Socket;

/// The largest frame of a client, and the most that it may send in a minute.
const MAX_BYTES: usize = 4096;
const MAX_FRAMES: usize = 120;
/// How much later than two intervals a heartbeat may come.
const SLACK: Duration = Duration::from_secs(5);
/// The intents that need Discord's approval: members, presences and the content of messages.
const PRIVILEGED: u64 = 1 << 1 | 1 << 8 | 1 << 15;

/// What a connection is to do.
#[derive(Clone, Debug)]
pub(super) enum Order {
    /// An event, with its name and its data.
    Dispatch(&'static str, Value),
    Text(String),
    Close(Option<u16>),
}

struct Connection {
    orders: UnboundedSender<Order>,
    is_logged_in: bool,
    last_heartbeat: Instant,
    frames: VecDeque<Instant>,
}

pub(super) async fn serve(app: Application, mut socket: Socket, query: Value) {
    let (orders, mut ordered) = unbounded_channel();
    let interval = app.change(|state| {
        state.connections += 1;
        state.heartbeat
    });
    let hello =
        json!({"op": 10, "s": null, "t": null, "d": {"heartbeat_interval": interval.as_millis()}});
    drop(
        orders.send(match query["v"] == "10" && query["encoding"] == "json" {
            true => Order::Text(hello.to_string()),
            false => Order::Close(Some(4012)),
        }),
    );

    let mut connection = Connection {
        orders,
        is_logged_in: false,
        last_heartbeat: Instant::now(),
        frames: VecDeque::new(),
    };
    let mut sequence = 0;
    loop {
        let timed_out = connection.last_heartbeat + interval * 2 + SLACK;
        let order = tokio::select! {
            Some(order) = ordered.recv() => order,
            () = tokio::time::sleep_until(timed_out.into()) => Order::Close(Some(4009)),
            frame = socket.next() => match frame {
                Some(Ok(Message::Text(text))) => match app.change(|state| connection.take(state, &text)) {
                    Some(order) => order,
                    None => continue,
                },
                Some(Ok(_)) => continue,
                _ => return,
            },
        };

        let text = match order {
            Order::Close(code) => {
                if let Some(code) = code {
                    drop(
                        socket
                            .close(Some(CloseFrame {
                                code: code.into(),
                                reason: "".into(),
                            }))
                            .await,
                    );
                }
                return;
            }
            _ if app.change(|state| state.hangs) => continue,
            Order::Text(text) => text,
            Order::Dispatch(name, data) => {
                sequence += 1;
                json!({"op": 0, "s": sequence, "t": name, "d": data}).to_string()
            }
        };
        if socket.send(Message::text(text)).await.is_err() {
            return;
        }
    }
}

impl Connection {
    /// What follows a frame of the client.
    fn take(&mut self, state: &mut State, text: &str) -> Option<Order> {
        self.frames
            .retain(|at| at.elapsed() < Duration::from_secs(60));
        self.frames.push_back(Instant::now());

        let frame: Value = serde_json::from_str(text).unwrap_or_default();
        let code = match frame["op"].as_u64() {
            _ if self.frames.len() > MAX_FRAMES => 4008,
            None => 4002,
            _ if text.len() > MAX_BYTES => 4002,
            Some(1) => {
                self.last_heartbeat = Instant::now();
                return Some(Order::Text(json!({"op": 11, "d": null}).to_string()));
            }
            Some(2) if self.is_logged_in => 4005,
            Some(2) => return Some(self.log_in(state, &frame["d"])),
            // No session is kept, so none can be resumed.
            Some(6) => return Some(invalid_session()),
            Some(3 | 4 | 8) if self.is_logged_in => return None,
            Some(3 | 4 | 8) => 4003,
            Some(_) => 4001,
        };
        state
            .mistakes
            .push(format!("a frame has earned the close code {code}"));
        Some(Order::Close(Some(code)))
    }

    fn log_in(&mut self, state: &mut State, login: &Value) -> Order {
        state.logins += 1;
        if login["token"] != state.token.as_str() {
            return Order::Close(Some(4004));
        }
        match login["intents"].as_u64() {
            None => return Order::Close(Some(4013)),
            Some(intents) if intents & PRIVILEGED != 0 => return Order::Close(Some(4014)),
            Some(_) => {}
        }

        // The documentation does not say whether a login that comes too soon counts. Here it does.
        state.remaining_logins = state.remaining_logins.saturating_sub(1);
        if state.remaining_logins == 0 {
            state
                .mistakes
                .push("all logins of the day are used".to_owned());
            state.token += "-reset";
            state.close(Some(4004));
            return Order::Close(Some(4004));
        }
        if state
            .last_login
            .is_some_and(|at| at.elapsed() < state.login_pace)
        {
            return invalid_session();
        }
        state.last_login = Some(Instant::now());
        if let Some(code) = state.closes_with {
            return Order::Close(Some(code));
        }

        self.is_logged_in = true;
        state.sessions.push(self.orders.clone());
        let ready = json!({
            "v": 10, "user": user(ID), "guilds": [], "session_id": state.logins.to_string(),
            "resume_gateway_url": state.gateway_url, "application": {"id": ID.to_string(), "flags": 0},
        });
        Order::Dispatch("READY", ready)
    }
}

fn invalid_session() -> Order {
    Order::Text(json!({"op": 9, "d": false}).to_string())
}
