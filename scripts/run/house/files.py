"""What all machines of the demo need to read and write their files."""

from pathlib import Path

HERE = Path(__file__).resolve().parent
CHECKOUT = HERE.parents[2]
HOUR = 3600
DAY = 24 * HOUR
GB = 10**9
TB = 10**12


def write(path: Path, content: str | bytes) -> None:
    """Replaces a file at once, because an exporter may be reading it."""
    path.parent.mkdir(parents=True, exist_ok=True)
    new = path.with_name(f".{path.name}.new")
    new.write_bytes(content.encode() if isinstance(content, str) else content)
    new.replace(path)


def write_lines(root: Path, files: dict[str, str]) -> None:
    for path, text in files.items():
        write(root / path, text + "\n")


def write_space(folder: Path, size: int, used: float) -> None:
    """Sets what space.c answers for a folder. `used` is between 0 and 1."""
    write(folder / ".space", f"{size} {size * (1 - used):.0f}\n")


def boot_time(root: Path) -> int:
    return int((root / "proc/stat").read_text().split("btime ")[1].split()[0])
