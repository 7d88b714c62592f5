//! An encoder for tests and recordings, written from the description of the format and not from the
//! decoder.

/// A value to encode. `Raw` is any other type, with the bytes of its value.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(not(test), expect(dead_code, reason = "a recording has only numbers"))]
pub(crate) enum Item {
    Flag,
    U64(u64),
    Text(String),
    Words(Vec<u64>),
    List(Vec<(String, Item)>),
    Lists(Vec<Vec<(String, Item)>>),
    Raw(i32, Vec<u8>),
}

/// Packs a list as the kernel of a little or big endian machine would.
pub(crate) fn pack(list: &[(String, Item)], little: bool) -> Vec<u8> {
    let mut out = vec![0, u8::from(little), 0, 0];
    let packer = Packer { little };
    packer.i32(&mut out, 0);
    packer.i32(&mut out, 1);
    packer.pairs(&mut out, list);
    out
}

struct Packer {
    little: bool,
}

impl Packer {
    /// Appends a number, which is given with its least significant byte first.
    fn number<const N: usize>(&self, out: &mut Vec<u8>, mut bytes: [u8; N]) {
        if !self.little {
            bytes.reverse();
        }
        out.extend(bytes);
    }

    fn i32(&self, out: &mut Vec<u8>, value: i32) {
        self.number(out, value.to_le_bytes());
    }

    fn pairs(&self, out: &mut Vec<u8>, list: &[(String, Item)]) {
        for (name, item) in list {
            self.pair(out, name, item);
        }
        self.i32(out, 0);
    }

    fn pair(&self, out: &mut Vec<u8>, name: &str, item: &Item) {
        let mut value = Vec::new();
        let mut after = Vec::new();
        let (kind, elements) = self.value(item, &mut value, &mut after);
        let name_size = name.len() + 1;
        let offset = (16 + name_size).next_multiple_of(8);
        let size = offset + value.len().next_multiple_of(8);
        let start = out.len();
        self.i32(out, size as i32);
        self.number(out, (name_size as i16).to_le_bytes());
        self.number(out, 0_i16.to_le_bytes());
        self.i32(out, elements as i32);
        self.i32(out, kind);
        out.extend(name.as_bytes());
        out.resize(start + offset, 0);
        out.extend(value);
        out.resize(start + size, 0);
        out.extend(after);
    }

    /// Writes the bytes inside the pair and those after it. Returns the type and the number of
    /// elements.
    fn value(&self, item: &Item, value: &mut Vec<u8>, after: &mut Vec<u8>) -> (i32, usize) {
        match item {
            Item::Flag => (1, 0),
            Item::U64(number) => {
                self.number(value, number.to_le_bytes());
                (8, 1)
            }
            Item::Text(text) => {
                value.extend(text.as_bytes());
                value.push(0);
                (9, 1)
            }
            Item::Words(words) => {
                words
                    .iter()
                    .for_each(|word| self.number(value, word.to_le_bytes()));
                (16, words.len())
            }
            Item::List(list) => {
                value.resize(24, 0);
                self.pairs(after, list);
                (19, 1)
            }
            Item::Lists(lists) => {
                value.resize(lists.len() * (8 + 24), 0);
                lists.iter().for_each(|list| self.pairs(after, list));
                (20, lists.len())
            }
            Item::Raw(kind, bytes) => {
                value.extend(bytes);
                (*kind, 1)
            }
        }
    }
}
