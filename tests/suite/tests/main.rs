//! Everything that holds between the parts of this workspace, in one binary.
//!
//! A test that needs root or a program of another project is ignored, and says what it needs.
//! `.config/nextest.toml` divides those between `make test-system` and `make prove`.

mod actions;
mod alert_page;
mod alert_settings;
mod another_subject;
mod backup;
mod bad_input;
mod chain;
mod chart_commands;
mod charts;
mod chats;
mod clock_set;
mod contract;
mod coverage_message;
mod crash;
mod dashboards;
mod first_steps;
mod fortnight;
mod gaps;
mod graphs;
mod guest;
mod healthy_cluster;
mod home_cluster;
mod house;
mod installed;
mod journal_gone;
mod kubernetes;
mod lost_end;
mod mail;
mod make_run;
mod manual;
mod monitoring_host;
mod networks;
mod ordinary_life;
mod pi;
mod plain_rules;
mod quorum;
mod reactions;
mod releases;
mod restarts;
mod rings;
mod router_faults;
mod schemas;
mod secrets;
mod setup;
mod sick_node;
mod silenced;
mod storm;
mod tls;
mod troubles;
mod two_alertmanagers;
mod two_routers;
mod weekly_report;
mod wiring;
