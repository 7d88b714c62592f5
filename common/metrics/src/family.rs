//! The family table: defines the name, help, type, unit and labels of every metric.
//!
//! [`families!`](crate::families) makes the table and a typed handle for each metric.
//! [`lint`](crate::lint) checks the conventions for names.

/// The exposition type of a family.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A value that can go up and down.
    Gauge,
    /// A value that only increases until its source restarts. Its name ends in `_total`.
    Counter,
    /// Cumulative buckets, a sum and a count.
    Histogram,
}

impl Kind {
    /// The word on a TYPE line.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Kind::Gauge => "gauge",
            Kind::Counter => "counter",
            Kind::Histogram => "histogram",
        }
    }
}

/// The base unit of a family, which is part of its name (before `_total`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A count, a flag, a state or an `_info`: no unit in the name.
    None,
    /// `_bytes`
    Bytes,
    /// `_seconds` (also `_timestamp_seconds`: seconds since 1970 UTC)
    Seconds,
    /// `_ratio`, 0 to 1 unless the help says otherwise
    Ratio,
    /// `_celsius`
    Celsius,
    /// `_volts`
    Volts,
    /// `_hertz`
    Hertz,
    /// `_amperes`
    Amperes,
    /// `_watts`
    Watts,
}

impl Unit {
    /// Every unit that can be part of a name.
    pub(crate) const NAMED: [Unit; 8] = [
        Unit::Bytes,
        Unit::Seconds,
        Unit::Ratio,
        Unit::Celsius,
        Unit::Volts,
        Unit::Hertz,
        Unit::Amperes,
        Unit::Watts,
    ];

    /// The word in the name, empty for [`Unit::None`].
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Unit::None => "",
            Unit::Bytes => "bytes",
            Unit::Seconds => "seconds",
            Unit::Ratio => "ratio",
            Unit::Celsius => "celsius",
            Unit::Volts => "volts",
            Unit::Hertz => "hertz",
            Unit::Amperes => "amperes",
            Unit::Watts => "watts",
        }
    }
}

/// The allowed values of a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Allowed {
    /// Any value, such as the name of a pool. Untrusted input.
    Any,
    /// Only these values.
    OneOf(&'static [&'static str]),
}

impl Allowed {
    /// Whether a label may have this value.
    #[must_use]
    pub(crate) fn allows(self, value: &str) -> bool {
        match self {
            Allowed::Any => true,
            Allowed::OneOf(words) => words.contains(&value),
        }
    }
}

/// One label of a family.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Label {
    /// The label's name, `[a-z_]+`.
    pub name: &'static str,
    /// Its allowed values.
    pub allowed: Allowed,
}

/// The definition of a metric family.
#[derive(Debug, PartialEq, Eq)]
pub struct Definition {
    /// The metric's full name.
    pub name: &'static str,
    /// One sentence, for HELP and the metrics page. It is written as it is, so
    /// [`lint`](crate::lint) allows no backslash.
    pub help: &'static str,
    /// The exposition type.
    pub kind: Kind,
    /// The base unit.
    pub unit: Unit,
    /// Its labels, in the order in which values are given.
    pub labels: &'static [Label],
}

/// A typed handle for a gauge or a counter. `N` is the number of labels, so that a sample with a
/// missing label does not compile. Made by the macro [`families!`](crate::families).
#[derive(Debug)]
#[non_exhaustive]
pub struct Family<const N: usize> {
    /// The row of the table.
    pub definition: Definition,
}

/// A typed handle for a histogram. It has a type of its own, so that a plain value cannot be pushed
/// to it.
#[derive(Debug)]
#[non_exhaustive]
pub struct HistogramFamily<const N: usize> {
    /// The row of the table.
    pub definition: Definition,
}

impl<const N: usize> Family<N> {
    #[doc(hidden)]
    #[must_use]
    pub const fn new(definition: Definition) -> Self {
        assert!(
            definition.labels.len() == N,
            "the handle's number of labels is not the table's"
        );
        Self { definition }
    }
}

impl<const N: usize> HistogramFamily<N> {
    #[doc(hidden)]
    #[must_use]
    pub const fn new(definition: Definition) -> Self {
        assert!(
            definition.labels.len() == N,
            "the handle's number of labels is not the table's"
        );
        Self { definition }
    }
}

/// Declares the family table of a role: one `pub static` handle per row and `pub static TABLE` over
/// all of them.
///
/// ```
/// gjallarhorn_metrics::families! {
///     /// Size of the pool, as the pool itself counts it.
///     pub POOL_SIZE = gauge "zfs_pool_size_bytes" Bytes [pool];
///     /// State of the pool, one series for each state it can be in.
///     pub POOL_STATE = gauge "zfs_pool_state" None [pool, state: &["online", "degraded"]];
///     /// Time that an answer took.
///     pub ANSWER = histogram "answer_duration_seconds" Seconds [target];
/// }
/// assert_eq!(TABLE.len(), 3);
/// assert_eq!(POOL_SIZE.definition.help, "Size of the pool, as the pool itself counts it.");
/// ```
/// The doc comment is the HELP text. `gauge` and `counter` make a [`Family`], `histogram` a
/// [`HistogramFamily`].
#[macro_export]
macro_rules! families {
    ($(
        $(#[doc = $help:literal])+
        $vis:vis $handle:ident = $kind:ident $name:literal $unit:ident [$($label:ident $(: $allowed:expr)?),* $(,)?];
    )+) => {
        $(
            $(#[doc = $help])+
            $vis static $handle: $crate::families!(@handle $kind $($label)*) =
                <$crate::families!(@handle $kind $($label)*)>::new($crate::Definition {
                    name: $name,
                    help: concat!($($help),+).trim_ascii(),
                    kind: $crate::families!(@kind $kind),
                    unit: $crate::Unit::$unit,
                    labels: &[$($crate::Label {
                        name: stringify!($label),
                        allowed: $crate::families!(@allowed $($allowed)?),
                    }),*],
                });
        )+
        /// Every family of this table, in the order in which a page shows them.
        pub static TABLE: &[&$crate::Definition] = &[$(&$handle.definition),+];
    };
    (@handle histogram $($label:ident)*) => { $crate::HistogramFamily<{ $crate::families!(@count $($label)*) }> };
    (@handle $kind:ident $($label:ident)*) => { $crate::Family<{ $crate::families!(@count $($label)*) }> };
    (@count) => { 0 };
    (@count $head:ident $($tail:ident)*) => { 1 + $crate::families!(@count $($tail)*) };
    (@kind gauge) => { $crate::Kind::Gauge };
    (@kind counter) => { $crate::Kind::Counter };
    (@kind histogram) => { $crate::Kind::Histogram };
    (@allowed) => { $crate::Allowed::Any };
    (@allowed $allowed:expr) => { $crate::Allowed::OneOf($allowed) };
}

/// Declares a closed set of label values: an enum, the text of each value, and the list of all
/// texts. Rules and dashboards use the texts, which are written in lower case with underscores.
///
/// ```
/// gjallarhorn_metrics::label_values! {
///     /// The state of a pool.
///     pub enum State {
///         /// All is well.
///         Online = "online",
///         /// It serves, with less redundancy than designed.
///         Degraded = "degraded",
///     }
/// }
/// assert_eq!((State::Degraded.word(), State::WORDS), ("degraded", &["online", "degraded"][..]));
/// assert_eq!((State::of_word("online"), State::of_word("gone")), (Some(State::Online), None));
/// ```
#[macro_export]
macro_rules! label_values {
    ($(#[$meta:meta])* $vis:vis enum $name:ident { $($(#[$about:meta])* $variant:ident = $word:literal,)+ }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        $vis enum $name { $($(#[$about])* $variant,)+ }

        impl $name {
            /// Every value, in the order of declaration.
            pub const ALL: &'static [Self] = &[$(Self::$variant),+];

            /// The text of every value, in the same order.
            pub const WORDS: &'static [&'static str] = &[$($word),+];

            /// The text of this value.
            #[must_use]
            pub const fn word(self) -> &'static str {
                match self { $(Self::$variant => $word,)+ }
            }

            /// The value with this text.
            #[must_use]
            pub fn of_word(word: &str) -> Option<Self> {
                Self::ALL.iter().copied().find(|value| value.word() == word)
            }
        }
    };
}
