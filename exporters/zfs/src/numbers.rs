//! Counts as floating-point numbers.

/// The ratio, at most 1: the total is an estimate and may be exceeded.
pub(crate) fn part(done: u64, total: u64) -> Option<f64> {
    (total > 0).then(|| (float(done) / float(total)).min(1.0))
}

#[expect(
    clippy::cast_precision_loss,
    reason = "a ratio or an estimate; bytes above 2^53 lose less than it is off"
)]
pub(crate) fn float(number: u64) -> f64 {
    number as f64
}
