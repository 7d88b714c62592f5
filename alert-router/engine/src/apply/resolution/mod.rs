//! Has this alert ended, and how do we know?
//!
//! Alertmanager calls an alert resolved if its rule has ended it, but also if it has expired
//! because Prometheus stopped sending it. And a rule also ends when its data is missing. So an
//! alert stays open until something shows how it ended. ARCHITECTURE.md draws its states.
//!
//! | module | question |
//! |---|---|
//! | `by_webhook` | What does a webhook prove, with the alert's evidence? |
//! | `by_api` | Does Alertmanager's API still list the alert? |
//! | `by_scrape` | Is its scrape target up, so that its rule has data? |
//! | `expiry` | Alertmanager has dropped it: was it resolved, or has it only expired? |
//! | `review` | What follows from time, from the Watchdog alert, or from a person's word? |
//! | `sender_down` | Can alerts arrive at all? |
//! | `transitions` | How does each answer change the alert, its message and the ledger? |

mod by_api;
mod by_scrape;
pub(super) mod by_webhook;
mod expiry;
mod review;
mod sender_down;
pub(super) mod transitions;
