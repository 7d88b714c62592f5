//! Finds joins that fail if a user's rules, jobs or labels add a second series to the side that
//! must have only one.

use promql_parser::parser::token::{T_LAND, T_LOR, T_LUNLESS, T_TOPK};
use promql_parser::parser::{BinaryExpr, Expr, LabelModifier, VectorMatchCardinality, parse};

/// The joins of an expression whose unique side is not reduced to the labels by which it is
/// matched.
#[must_use]
pub fn check(place: &str, expr: &str) -> Vec<String> {
    let mut unsafe_sides = Vec::new();
    match parse(expr) {
        Ok(expr) => walk(&expr, &mut unsafe_sides),
        Err(error) => return vec![format!("{place}: {error}")],
    }
    unsafe_sides
        .iter()
        .map(|side| format!("{place}: this side of a join may have two series: {side}"))
        .collect()
}

fn walk(expr: &Expr, found: &mut Vec<String>) {
    match expr {
        Expr::Aggregate(aggregate) => walk(&aggregate.expr, found),
        Expr::Call(call) => call
            .args
            .args
            .iter()
            .for_each(|argument| walk(argument, found)),
        Expr::Unary(unary) => walk(&unary.expr, found),
        Expr::Paren(paren) => walk(&paren.expr, found),
        Expr::Subquery(sub) => walk(&sub.expr, found),
        Expr::Binary(binary) => {
            found.extend(unsafe_sides(binary).map(ToString::to_string));
            walk(&binary.lhs, found);
            walk(&binary.rhs, found);
        }
        _ => {}
    }
}

fn unsafe_sides(binary: &BinaryExpr) -> impl Iterator<Item = &Expr> {
    let modifier = binary
        .modifier
        .as_ref()
        .filter(|_| ![T_LAND, T_LOR, T_LUNLESS].contains(&binary.op.id()));
    let sides = match modifier.map(|modifier| &modifier.card) {
        Some(VectorMatchCardinality::ManyToOne(_)) => vec![&*binary.rhs],
        Some(VectorMatchCardinality::OneToMany(_)) => vec![&*binary.lhs],
        _ => vec![&*binary.lhs, &*binary.rhs],
    };
    sides.into_iter().filter(move |side| {
        match modifier.and_then(|modifier| modifier.matching.as_ref()) {
            Some(LabelModifier::Include(on)) => !is_unique(side, &on.labels),
            Some(LabelModifier::Exclude(_)) => true,
            None => false,
        }
    })
}

/// Whether no two series of an expression agree in these labels.
fn is_unique(expr: &Expr, labels: &[String]) -> bool {
    match expr {
        Expr::Aggregate(aggregate) => {
            let is_one = aggregate.op.id() != T_TOPK
                || aggregate
                    .param
                    .as_ref()
                    .is_some_and(|k| k.to_string() == "1");
            match &aggregate.modifier {
                Some(LabelModifier::Include(by)) => {
                    is_one && by.labels.iter().all(|label| labels.contains(label))
                }
                Some(LabelModifier::Exclude(_)) => false,
                None => is_one,
            }
        }
        Expr::Call(call) => call
            .args
            .args
            .first()
            .is_some_and(|first| is_unique(first, labels)),
        Expr::Paren(paren) => is_unique(&paren.expr, labels),
        Expr::Binary(binary) if binary.op.id() == T_LOR => {
            let matching = binary
                .modifier
                .as_ref()
                .and_then(|modifier| modifier.matching.as_ref());
            let is_same = |on: &[String]| on.iter().all(|label| labels.contains(label));
            matches!(matching, Some(LabelModifier::Include(on)) if is_same(&on.labels))
                && is_unique(&binary.lhs, labels)
                && is_unique(&binary.rhs, labels)
        }
        Expr::Binary(binary) if matches!(*binary.lhs, Expr::NumberLiteral(_)) => {
            is_unique(&binary.rhs, labels)
        }
        Expr::Binary(binary) => is_unique(&binary.lhs, labels),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_reduced_side_is_safe() {
        for (expr, findings) in [
            ("a * on (x) group_left (y) topk by (x) (1, b)", 0),
            ("a and on (x) b or a / b", 0),
            ("a * on (x) group_left (y) max by (x, y) (b)", 1),
            (
                "a * on (x) group_left (y) (topk by (x) (1, b) or max by (x) (c))",
                1,
            ),
            ("sum(a > on (x) max by (x) (b))", 1),
            ("a + ignoring (x) group_left () ALERTS", 1),
        ] {
            assert_eq!(check("", expr).len(), findings, "{expr}");
        }
    }
}
