//! The child's end: answers the questions of the parent. A lock file keeps the child of a restarted
//! program from making a call in which the old child still hangs.

use std::fs::{self, File, OpenOptions, TryLockError};
use std::io::{self, IoSlice, Read, Write};
use std::os::fd::AsFd as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

use super::frame::{self, Kind, QUESTION_HEAD, QUESTION_LIMIT};
use crate::bounded;
use crate::failure::{Failure, FailureKind};
use crate::state::is_read_only;

/// More file descriptors than any of our programs opens.
const DESCRIPTORS: usize = 4096;

/// See [`set_beside_service`].
static BESIDE_SERVICE: AtomicBool = AtomicBool::new(false);

/// Gives the children of this process other lock files than those of the service, whose children
/// hold theirs as long as they run.
pub fn set_beside_service() {
    BESIDE_SERVICE.store(true, Ordering::Relaxed);
}

/// The main loop of a child process: reads questions from standard input and writes answers to
/// standard output, until the parent has ended. `answer` receives the question and the previous
/// answer, whose memory it may reuse.
///
/// First it closes every inherited file descriptor except the standard three: a listening socket in
/// a child that hangs would keep the port in use. With `lock`, it takes that lock file before the
/// first answer and keeps it. While another process holds the lock, every answer is `blocked` with
/// the id of that process.
///
/// # Errors
/// A broken pipe, a question larger than 60 KiB, a lock file that cannot be opened, or no `/proc`.
pub fn serve(
    lock: Option<&Path>,
    answer: impl FnMut(&[u8], Vec<u8>) -> Vec<u8>,
) -> Result<(), Failure> {
    close_inherited()?;
    // Without this, `ps` shows "exe" as the name.
    let _ = std::fs::write("/proc/self/comm", "gjallar-child");
    let lock = lock
        .map(|path| Lock::open(path).map_err(|error| Failure::io("open", path, error)))
        .transpose()?;
    let broken = |error| Failure::new(FailureKind::Lost, "serve", "the parent").because(error);
    // `Stdout` would search the binary answers for line feeds.
    let mut answers = io::stdout()
        .as_fd()
        .try_clone_to_owned()
        .map(File::from)
        .map_err(broken)?;
    dialogue(&mut io::stdin().lock(), &mut answers, lock, answer).map_err(broken)
}

/// Answers one question after the other, until the parent closes the pipe.
fn dialogue(
    questions: &mut impl Read,
    answers: &mut impl Write,
    mut lock: Option<Lock>,
    mut answer: impl FnMut(&[u8], Vec<u8>) -> Vec<u8>,
) -> io::Result<()> {
    let (mut question, mut bytes) = (Vec::new(), Vec::new());
    while let Some(most) = next(questions, &mut question)? {
        if let Some(Err(holder)) = lock.as_mut().map(Lock::take) {
            send(answers, Kind::Held, &holder.to_le_bytes())?;
            continue;
        }
        bytes = answer(&question, bytes);
        if bytes.len() > most {
            send(
                answers,
                Kind::Oversized,
                &(bytes.len() as u64).to_le_bytes(),
            )?;
        } else {
            send(answers, Kind::Answer, &bytes)?;
        }
    }
    Ok(())
}

/// Reads the next question. Returns the largest accepted answer, or `None` when the parent has
/// ended.
fn next(questions: &mut impl Read, question: &mut Vec<u8>) -> io::Result<Option<usize>> {
    let mut head = [0; QUESTION_HEAD];
    match questions.read_exact(&mut head) {
        Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => return Ok(None),
        read => read?,
    }
    let (length, most) = frame::question_head(head);
    if length > QUESTION_LIMIT {
        return Err(io::Error::new(
            io::ErrorKind::InvalidData,
            format!("a question of {length} bytes"),
        ));
    }
    question.resize(length, 0);
    questions.read_exact(question)?;
    Ok(Some(most))
}

/// Writes header and bytes with one call, because every write wakes the parent.
fn send(answers: &mut impl Write, kind: Kind, bytes: &[u8]) -> io::Result<()> {
    let head = frame::answer_head(bytes.len(), kind);
    let mut parts: &mut [IoSlice<'_>] = &mut [IoSlice::new(&head), IoSlice::new(bytes)];
    while !parts.is_empty() {
        match answers.write_vectored(parts) {
            Ok(0) => return Err(io::ErrorKind::WriteZero.into()),
            Ok(written) => IoSlice::advance_slices(&mut parts, written),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
    Ok(())
}

/// Closes every file descriptor except standard input, output and error.
fn close_inherited() -> Result<(), Failure> {
    let numbers = bounded::list(Path::new("/proc/self/fd"), DESCRIPTORS)?;
    for descriptor in numbers
        .iter()
        .filter_map(|number| number.parse::<i32>().ok())
        .filter(|number| *number > 2)
    {
        // The list contains the descriptor of the folder itself, which is closed already.
        let _ = nix::unistd::close(descriptor);
    }
    Ok(())
}

/// The arguments with which this program runs as a child process: its verb, the folder that it
/// reads, and a lock file in the state folder `state`, which is created here. If it cannot or may
/// not be created, the child runs without a lock, which is enough to print one page on a terminal.
///
/// # Errors
/// `malformed`: the name of a folder is not UTF-8.
pub fn arguments(verb: &str, folder: &Path, state: &Path) -> Result<Vec<String>, Failure> {
    arguments_of(verb, verb, folder, state)
}

/// As [`arguments`], for one of several children with the same verb. Each `name` has a lock file of
/// its own.
///
/// # Errors
/// As [`arguments`].
pub fn arguments_of(
    name: &str,
    verb: &str,
    folder: &Path,
    state: &Path,
) -> Result<Vec<String>, Failure> {
    let text = |path: &Path| {
        let malformed = || Failure::at(FailureKind::Malformed, "use", path);
        path.to_str().map(str::to_owned).ok_or_else(malformed)
    };
    let mut arguments = vec![verb.to_owned(), text(folder)?];
    let ending = if BESIDE_SERVICE.load(Ordering::Relaxed) {
        "once.lock"
    } else {
        "lock"
    };
    let lock = state.join(format!("{name}.{ending}"));
    if is_read_only() && !lock.exists() {
        return Ok(arguments);
    }
    match fs::create_dir_all(state).and_then(|()| Lock::open(&lock)) {
        Ok(_) => arguments.push(text(&lock)?),
        Err(error) => {
            tracing::warn!(file = %lock.display(), %error, "cannot create the lock file of a child process, running without it");
        }
    }
    Ok(arguments)
}

/// Parses the arguments that [`arguments`] made, without the verb: the folder, and the lock file if
/// there is one.
///
/// # Errors
/// `malformed`: other arguments.
pub fn parse_arguments(arguments: &[String]) -> Result<(&Path, Option<&Path>), Failure> {
    match arguments {
        [folder] => Ok((folder.as_ref(), None)),
        [folder, lock] => Ok((folder.as_ref(), Some(lock.as_ref()))),
        _ => Err(Failure::new(
            FailureKind::Malformed,
            "start",
            "a child process",
        )),
    }
}

/// A lock file (flock). The kernel releases the lock only when the process that holds it has ended.
#[derive(Debug)]
struct Lock {
    path: PathBuf,
    file: File,
    held: bool,
}

impl Lock {
    fn open(path: &Path) -> io::Result<Lock> {
        let file = OpenOptions::new()
            .write(true)
            .create(true)
            .truncate(false)
            .mode(0o600)
            .open(path)?;
        Ok(Lock {
            path: path.to_owned(),
            file,
            held: false,
        })
    }

    /// Takes the lock if it is free, and writes the id of this process into the file.
    ///
    /// # Errors
    /// The id of the process that holds the lock, 0 if it is unknown.
    fn take(&mut self) -> Result<(), u32> {
        if self.held {
            return Ok(());
        }
        match self.file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => return Err(self.holder()),
            Err(TryLockError::Error(_)) => return Err(0),
        }
        self.held = true;
        // The lock does not need the id; it is for the error message of another process.
        let _ = self
            .file
            .set_len(0)
            .and_then(|()| writeln!(self.file, "{}", std::process::id()));
        Ok(())
    }

    fn holder(&self) -> u32 {
        let text = bounded::read_text(&self.path, 32).unwrap_or_default();
        text.trim().parse().unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_question_gets_one_answer() {
        let mut questions = frame::question(b"abc", 3);
        questions.extend(frame::question(b"abcd", 3));
        let mut answers = Vec::new();
        dialogue(
            &mut questions.as_slice(),
            &mut answers,
            None,
            |question, _| question.to_ascii_uppercase(),
        )
        .unwrap();
        assert_eq!(answers, b"\x03\0\0\0\0ABC\x08\0\0\0\x02\x04\0\0\0\0\0\0\0");
    }

    #[test]
    fn an_incomplete_or_oversized_question_is_an_error() {
        let whole = frame::question(b"abc", 3);
        let mut answers = Vec::new();
        let unreached = |_: &[u8], _| -> Vec<u8> { panic!("no complete question was sent") };
        assert!(
            dialogue(
                &mut &whole[..whole.len() - 1],
                &mut answers,
                None,
                unreached
            )
            .is_err()
        );
        let huge = [0xff; QUESTION_HEAD];
        assert!(dialogue(&mut huge.as_slice(), &mut answers, None, unreached).is_err());
        assert_eq!(answers, b"");
    }

    proptest::proptest! {
        #[test]
        fn any_bytes_are_answered_or_refused(bytes: Vec<u8>) {
            let mut answers = Vec::new();
            let _ = dialogue(&mut bytes.as_slice(), &mut answers, None, |question, _| question.to_vec());
        }
    }

    #[test]
    fn a_held_lock_is_refused_with_the_id_of_its_process() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("lock");
        let (mut first, mut second) = (Lock::open(&path).unwrap(), Lock::open(&path).unwrap());
        assert_eq!(first.take(), Ok(()));
        assert_eq!(first.take(), Ok(()));
        assert_eq!(second.take(), Err(std::process::id()));
        drop(first);
        assert_eq!(second.take(), Ok(()));
    }
}
