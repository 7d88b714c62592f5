//! scrypt (RFC 7914) in a fraction of its memory: only some of its blocks are stored, and the others are computed again when they
//! are needed. No library offers that, and a key that asks for 64 MiB would get the exporter killed under its limit.

use std::num::NonZeroU32;

use ring::pbkdf2::{self, PBKDF2_HMAC_SHA256};
use scrypt::Params;

/// What Salsa20 works on. A block of scrypt is `2 × r` of them.
type Words = [u32; 16];

/// Fills `output`, and stores one block in `step`. `None` if the costs do not fit this machine's addresses.
pub(super) fn derive(password: &[u8], salt: &[u8], costs: &Params, step: usize, output: &mut [u8]) -> Option<()> {
    let (n, length) = (usize::try_from(costs.n()).ok()?, usize::try_from(costs.r()).ok()? * 128);
    let mut bytes = vec![0; length * usize::try_from(costs.p()).ok()?];
    pbkdf2::derive(PBKDF2_HMAC_SHA256, NonZeroU32::MIN, salt, password, &mut bytes);
    for pass in bytes.chunks_mut(length) {
        let (numbers, _) = pass.as_chunks_mut::<4>();
        let mut block: Vec<Words> =
            numbers.as_chunks::<16>().0.iter().map(|part| part.map(u32::from_le_bytes)).collect();
        ro_mix(&mut block, n, step);
        numbers.iter_mut().zip(block.as_flattened()).for_each(|(bytes, word)| *bytes = word.to_le_bytes());
    }
    pbkdf2::derive(PBKDF2_HMAC_SHA256, NonZeroU32::MIN, &bytes, password, output);
    Some(())
}

fn ro_mix(block: &mut Vec<Words>, n: usize, step: usize) {
    let length = block.len();
    let mut stored: Vec<Words> = Vec::with_capacity(n.div_ceil(step) * length);
    let (mut earlier, mut spare) = (block.clone(), block.clone());
    for number in 0..n {
        if number % step == 0 {
            stored.extend_from_slice(block);
        }
        block_mix(block, &mut spare);
    }
    for _ in 0..n {
        let number = block[length - 1][0] as usize % n;
        earlier.copy_from_slice(&stored[number / step * length..][..length]);
        for _ in 0..number % step {
            block_mix(&mut earlier, &mut spare);
        }
        block.iter_mut().zip(&earlier).for_each(|(words, other)| xor(words, other));
        block_mix(block, &mut spare);
    }
}

fn block_mix(block: &mut Vec<Words>, spare: &mut Vec<Words>) {
    let mut words = block[block.len() - 1];
    for (number, part) in block.iter().enumerate() {
        xor(&mut words, part);
        salsa20_8(&mut words);
        spare[number / 2 + number % 2 * block.len() / 2] = words;
    }
    std::mem::swap(block, spare);
}

fn xor(words: &mut Words, other: &Words) {
    words.iter_mut().zip(other).for_each(|(word, other)| *word ^= other);
}

fn salsa20_8(words: &mut Words) {
    let mut mixed = *words;
    for _ in 0..4 {
        // Columns, then rows.
        quarter_round::<0, 4, 8, 12>(&mut mixed);
        quarter_round::<5, 9, 13, 1>(&mut mixed);
        quarter_round::<10, 14, 2, 6>(&mut mixed);
        quarter_round::<15, 3, 7, 11>(&mut mixed);
        quarter_round::<0, 1, 2, 3>(&mut mixed);
        quarter_round::<5, 6, 7, 4>(&mut mixed);
        quarter_round::<10, 11, 8, 9>(&mut mixed);
        quarter_round::<15, 12, 13, 14>(&mut mixed);
    }
    words.iter_mut().zip(mixed).for_each(|(word, mixed)| *word = word.wrapping_add(mixed));
}

fn quarter_round<const A: usize, const B: usize, const C: usize, const D: usize>(words: &mut Words) {
    words[B] ^= words[A].wrapping_add(words[D]).rotate_left(7);
    words[C] ^= words[B].wrapping_add(words[A]).rotate_left(9);
    words[D] ^= words[C].wrapping_add(words[B]).rotate_left(13);
    words[A] ^= words[D].wrapping_add(words[C]).rotate_left(18);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_key_is_that_of_the_library_whatever_is_stored() {
        for (log_n, r, p, password) in [(1, 1, 1, ""), (6, 8, 1, "word"), (5, 3, 2, "a longer one")] {
            let costs = Params::new(log_n, r, p).unwrap();
            let (mut expected, mut derived) = ([0; 64], [0; 64]);
            scrypt::scrypt(password.as_bytes(), b"salt", &costs, &mut expected).unwrap();
            for step in 1..=4 {
                derive(password.as_bytes(), b"salt", &costs, step, &mut derived).unwrap();
                assert_eq!(derived, expected, "{costs:?}, {step}");
            }
        }
    }
}
