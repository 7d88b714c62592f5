//! Pure: the record of a [`run`], the address of a [`ping`], and what an [`exit_code`] means.

pub(crate) mod exit_code;
pub(crate) mod ping;
pub(crate) mod run;
