//! Draws a graph with embedded-graphics, whose fonts are in the program, and encodes it as a PNG
//! with a palette.

use embedded_graphics::framebuffer::{Framebuffer, buffer_size};
use embedded_graphics::mono_font::MonoTextStyle;
use embedded_graphics::mono_font::iso_8859_1::FONT_10X20;
use embedded_graphics::pixelcolor::Gray4;
use embedded_graphics::pixelcolor::raw::{LittleEndian, RawU4};
use embedded_graphics::prelude::*;
use embedded_graphics::primitives::{Circle, Line, PrimitiveStyle, Rectangle};
use embedded_graphics::text::{Alignment, Baseline, Text, TextStyleBuilder};
use jiff::tz::TimeZone;

use super::axes::{Scale, time_ticks};

/// The width in pixels. The letters can still be read when it is scaled to a phone.
pub(crate) const WIDTH: usize = 600;
/// The height in pixels.
pub(crate) const HEIGHT: usize = 320;
/// The edges of the area with the line.
const LEFT: i32 = 62;
const RIGHT: i32 = WIDTH as i32 - 16;
const TOP: i32 = 44;
const BOTTOM: i32 = HEIGHT as i32 - 58;

/// The "grey values" of the canvas are places in this palette.
const PALETTE: [[u8; 3]; 7] = [
    [255, 255, 255],
    [28, 29, 33],
    [90, 95, 105],
    [216, 218, 222],
    [234, 235, 238],
    [11, 87, 208],
    [198, 40, 40],
];
const INK: Gray4 = Gray4::new(1);
const SOFT: Gray4 = Gray4::new(2);
const GRID: Gray4 = Gray4::new(3);
const GAP: Gray4 = Gray4::new(4);
const VALUE: Gray4 = Gray4::new(5);
const THRESHOLD: Gray4 = Gray4::new(6);

type Canvas =
    Framebuffer<Gray4, RawU4, LittleEndian, WIDTH, HEIGHT, { buffer_size::<Gray4>(WIDTH, HEIGHT) }>;

/// What a graph shows. Times are seconds since 1970.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Course {
    pub(super) title: &'static str,
    pub(super) unit: &'static str,
    pub(super) start: i64,
    pub(super) step: i64,
    /// The value at `start` and after each step; `None` where there is none.
    pub(super) values: Vec<Option<f64>>,
    pub(super) threshold: Option<f64>,
}

impl Course {
    fn end(&self) -> i64 {
        self.time(self.values.len().saturating_sub(1))
    }

    fn time(&self, at: usize) -> i64 {
        self.start + self.step * at as i64
    }

    fn x(&self, time: i64) -> i32 {
        let share = (time - self.start) as f64 / (self.end() - self.start).max(1) as f64;
        LEFT + (share.clamp(0.0, 1.0) * f64::from(RIGHT - LEFT)).round() as i32
    }
}

/// The PNG of a course.
pub(super) fn png(course: &Course, zone: &TimeZone) -> Result<Vec<u8>, lodepng::Error> {
    let mut encoder = lodepng::Encoder::new();
    encoder.set_auto_convert(false);
    encoder.set_palette(
        &PALETTE.map(|[red, green, blue]| lodepng::RGBA::new(red, green, blue, 255)),
    )?;
    encoder.info_raw_mut().try_set_bitdepth(4)?;
    encoder.info_png_mut().color.try_set_bitdepth(4)?;
    encoder.encode(paint(course, zone).data(), WIDTH, HEIGHT)
}

fn paint(course: &Course, zone: &TimeZone) -> Box<Canvas> {
    let mut canvas = Box::new(Canvas::new());
    let scale = Scale::of(
        course
            .values
            .iter()
            .flatten()
            .copied()
            .chain(course.threshold),
        course.unit,
    );
    let y = |value: f64| BOTTOM - (scale.share(value) * f64::from(BOTTOM - TOP)).round() as i32;
    for at in (0..course.values.len()).filter(|at| course.values[*at].is_none()) {
        let [from, to] = [-1, 1].map(|side| course.x(course.time(at) + side * course.step / 2));
        fill(&mut canvas, (from, TOP), (to, BOTTOM), GAP);
    }
    for (value, label) in scale.ticks() {
        fill(&mut canvas, (LEFT, y(value)), (RIGHT, y(value)), GRID);
        write(
            &mut canvas,
            &label,
            (LEFT - 8, y(value)),
            Alignment::Right,
            SOFT,
        );
    }
    for (time, label) in time_ticks(course.start, course.end(), zone) {
        let (x, half) = (course.x(time), 5 * label.len() as i32);
        fill(&mut canvas, (x, TOP), (x, BOTTOM + 4), GRID);
        if x + half < WIDTH as i32 {
            write(
                &mut canvas,
                &label,
                (x, BOTTOM + 17),
                Alignment::Center,
                SOFT,
            );
        }
    }
    if let Some(threshold) = course.threshold {
        dashes(&mut canvas, LEFT, RIGHT, y(threshold));
    }
    let point = |at: usize| {
        Some(Point::new(
            course.x(course.time(at)),
            y((*course.values.get(at)?)?),
        ))
    };
    for (at, from) in (0..course.values.len()).filter_map(|at| Some((at, point(at)?))) {
        // A point between two gaps is a dot, and no line crosses a gap.
        let to = point(at + 1);
        let dot = Circle::with_center(from, if to.is_some() { 3 } else { 6 });
        let Ok(()) = dot
            .into_styled(PrimitiveStyle::with_fill(VALUE))
            .draw(&mut *canvas);
        let line = Line::new(from, to.unwrap_or(from));
        let Ok(()) = line
            .into_styled(PrimitiveStyle::with_stroke(VALUE, 3))
            .draw(&mut *canvas);
    }
    captions(&mut canvas, course, &scale);
    canvas
}

/// The title and the last value above the graph, and the legend below it.
fn captions(canvas: &mut Canvas, course: &Course, scale: &Scale) {
    write(canvas, course.title, (12, 18), Alignment::Left, INK);
    let last = match (
        course.values.last(),
        course.values.iter().flatten().next_back(),
    ) {
        (Some(Some(value)), _) => scale.words(*value),
        (_, Some(value)) => format!("last seen: {}", scale.words(*value)),
        _ => "no data".to_owned(),
    };
    write(canvas, &last, (RIGHT, 18), Alignment::Right, VALUE);
    let y = HEIGHT as i32 - 16;
    if let Some(threshold) = course.threshold {
        dashes(canvas, LEFT, LEFT + 28, y);
        write(
            canvas,
            &format!("threshold {}", scale.words(threshold)),
            (LEFT + 38, y),
            Alignment::Left,
            THRESHOLD,
        );
    }
    if course.values.contains(&None) {
        fill(canvas, (RIGHT - 102, y - 8), (RIGHT - 78, y + 8), GAP);
        write(canvas, "no data", (RIGHT, y), Alignment::Right, SOFT);
    }
}

fn dashes(canvas: &mut Canvas, from: i32, to: i32, y: i32) {
    for x in (from..to).step_by(16) {
        fill(canvas, (x, y - 1), ((x + 10).min(to), y), THRESHOLD);
    }
}

fn fill(canvas: &mut Canvas, corner: (i32, i32), other: (i32, i32), color: Gray4) {
    let Ok(()) = canvas.fill_solid(&Rectangle::with_corners(corner.into(), other.into()), color);
}

fn write(canvas: &mut Canvas, text: &str, at: (i32, i32), alignment: Alignment, color: Gray4) {
    let style = TextStyleBuilder::new()
        .alignment(alignment)
        .baseline(Baseline::Middle)
        .build();
    let Ok(_) = Text::with_text_style(
        text,
        at.into(),
        MonoTextStyle::new(&FONT_10X20, color),
        style,
    )
    .draw(canvas);
}

#[cfg(test)]
mod tests {
    use embedded_graphics::image::GetPixel as _;

    use super::*;

    fn course(values: Vec<Option<f64>>, threshold: f64) -> Course {
        Course {
            title: "Heat",
            unit: "°C",
            start: 1_790_000_000,
            step: 90,
            values,
            threshold: Some(threshold),
        }
    }

    /// The highest row of a column that has this colour.
    fn row(canvas: &Canvas, x: i32, color: Gray4) -> Option<i32> {
        (TOP..=BOTTOM).find(|y| canvas.pixel(Point::new(x, *y)) == Some(color))
    }

    #[test]
    fn a_gap_has_no_line_and_the_threshold_lies_between_the_values() {
        let course = course(
            [[Some(60.0); 20], [None; 20], [Some(80.0); 20]].concat(),
            75.0,
        );
        let canvas = paint(&course, &TimeZone::UTC);
        let [cool, gap, hot] = [10, 30, 50].map(|at| course.x(course.time(at)));
        assert!(row(&canvas, gap, VALUE).is_none() && row(&canvas, gap, GAP).is_some());
        assert_eq!(row(&canvas, hot, GAP), None);
        let [cool, hot, threshold] = [(cool, VALUE), (hot, VALUE), (LEFT + 1, THRESHOLD)]
            .map(|(x, color)| row(&canvas, x, color).unwrap());
        assert!(
            ((cool - hot) - 4 * (threshold - hot)).abs() <= 4,
            "{cool} {threshold} {hot}"
        );
    }

    #[test]
    fn any_numbers_give_a_small_picture() {
        let numbers = [0.0, -1.0, 1e-300, 4.63, 1e18, -1e18];
        for (one, other) in numbers
            .into_iter()
            .flat_map(|one| numbers.map(|other| (one, other)))
        {
            let course = Course {
                unit: if one < other { "B" } else { "%" },
                ..course(vec![Some(one), None, Some(other)], one)
            };
            let bytes = png(&course, &TimeZone::UTC).unwrap();
            assert!(
                bytes.starts_with(b"\x89PNG") && bytes.len() < 16 << 10,
                "{}",
                bytes.len()
            );
        }
    }
}
