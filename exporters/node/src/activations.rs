//! Counts how often swap was turned on, from one reading after the other.

/// The count, and the last reading.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct ActivationCounter {
    last: Option<bool>,
    activations: u64,
}

impl ActivationCounter {
    /// Adds a reading. The first one does not count, because swap may have been on before.
    pub(crate) fn add(&mut self, is_on: bool) {
        if self.last == Some(false) && is_on {
            self.activations += 1;
        }
        self.last = Some(is_on);
    }

    /// How often swap went from off to on; `None` before the first reading.
    #[must_use]
    pub(crate) fn count(&self) -> Option<u64> {
        self.last.map(|_| self.activations)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_change_from_off_to_on_counts() {
        let mut counter = ActivationCounter::default();
        assert_eq!(counter.count(), None);
        for (is_on, count) in [
            (true, 0),
            (true, 0),
            (false, 0),
            (false, 0),
            (true, 1),
            (true, 1),
            (false, 1),
            (true, 2),
        ] {
            counter.add(is_on);
            assert_eq!(counter.count(), Some(count));
        }
    }
}
