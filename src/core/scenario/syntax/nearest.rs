//! "Did you mean" suggestions, by edit distance.

use strsim::damerau_levenshtein;

/// Maximum word length to compare; longer input is not treated as a typo.
const WORD_MAX: usize = 64;

/// Returns the candidate closest to `word`, ignoring case. A candidate qualifies if it contains the
/// word or differs in at most a third of its characters (three at most).
pub fn nearest<'c>(word: &str, candidates: impl Iterator<Item = &'c str>) -> Option<&'c str> {
    let length = word.chars().count();
    if length == 0 || length > WORD_MAX {
        return None;
    }
    let word = word.to_lowercase();
    let lowercase_length = word.chars().count();
    let limit = (length / 3).clamp(1, 3);

    let distance = |candidate: &str| {
        let candidate = candidate.to_lowercase();
        if length >= 4 && candidate.contains(&word) {
            return 1;
        }

        // The difference in length is a lower bound, which rules out most candidates.
        let least = lowercase_length.abs_diff(candidate.chars().count());
        if least > limit {
            return least;
        }
        damerau_levenshtein(&word, &candidate)
    };

    candidates
        .map(|candidate| (distance(candidate), candidate))
        .filter(|(distance, candidate)| {
            *distance <= limit && *distance < candidate.chars().count().max(2)
        })
        .min_by_key(|(distance, _)| *distance)
        .map(|(_, candidate)| candidate)
}

#[cfg(test)]
mod tests {
    use super::nearest;

    #[test]
    fn suggests_only_for_near_misses() {
        let words = [
            "max-reconsume-times",
            "suspend",
            "batch",
            "FIFO",
            "rocketmq.client.rebalance.lockInterval",
        ];
        let near = |word| nearest(word, words.into_iter());
        assert_eq!(near("max-reconsume-tries"), Some("max-reconsume-times"));
        assert_eq!(near("fifo"), Some("FIFO"));
        assert_eq!(near("susepnd"), Some("suspend"));
        assert_eq!(near("lockInterval"), Some("rocketmq.client.rebalance.lockInterval"));
        assert_eq!(near("elephant"), None);
        assert_eq!(near(""), None);
    }
}
