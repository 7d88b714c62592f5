"""Changes a recorded reply of /dev/zfs: a line of text, and an nvlist as a 64-bit kernel packs it (OpenZFS `sys/nvpair.h`)."""

import struct
from dataclasses import dataclass

LIST = 19
LIST_ARRAY = 20


@dataclass
class Pair:
    """A name with its value. `lists` has the nested lists, which follow the pair."""

    head: bytes
    value: bytearray
    lists: list[dict[str, "Pair"]]

    def number(self, place: int = 0) -> int:
        return int.from_bytes(self.value[place * 8 : place * 8 + 8], "little")

    def set(self, number: float, place: int = 0) -> None:
        struct.pack_into("<Q", self.value, place * 8, int(number))

    def text(self) -> str:
        return self.value.split(b"\0")[0].decode()


Pairs = dict[str, Pair]


def unpack_list(reply: bytes, offset: int) -> tuple[Pairs, int]:
    pairs = {}
    while size := struct.unpack_from("<i", reply, offset)[0]:
        name_size, _, count, kind = struct.unpack_from("<hhii", reply, offset + 4)
        name = reply[offset + 16 : offset + 15 + name_size].decode()
        value = offset + (16 + name_size + 7) // 8 * 8
        pairs[name] = Pair(reply[offset:value], bytearray(reply[value : offset + size]), [])
        offset += size
        for _ in range(count if kind in (LIST, LIST_ARRAY) else 0):
            nested, offset = unpack_list(reply, offset)
            pairs[name].lists.append(nested)
    return pairs, offset + 4


def unpack(reply: bytes) -> tuple[bytes, Pairs]:
    """What comes before the pairs, and the pairs."""
    first = reply.index(b"\n") + 13
    return reply[:first], unpack_list(reply, first)[0]


def pack(pairs: Pairs) -> bytes:
    return b"".join(pair.head + pair.value + b"".join(map(pack, pair.lists)) for pair in pairs.values()) + bytes(4)
