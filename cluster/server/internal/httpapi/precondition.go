package httpapi

import (
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/kv"
)

// entityTag is a parsed ETag. This server's tags are mod revisions. Any other tag gets revision 0,
// which no key has.
type entityTag struct {
	weak     bool
	revision uint64
}

// tagList is a parsed If-Match or If-None-Match (RFC 9110, 13.1.1 and 13.1.2).
type tagList struct {
	wildcard bool // the header is *
	list     []entityTag
}

// tagsMax bounds the tags of one request.
const tagsMax = 64

var (
	errTags     = errors.New("not a list of entity tags: expected * or quoted tags separated by commas")
	errTagsMany = errors.New("more than " + strconv.Itoa(tagsMax) + " entity tags")
)

// parseTags parses all header lines of one name as one list. Without any lines it returns an empty
// list.
func parseTags(values []string) (tagList, error) {
	var t tagList
	for _, v := range values {
		if err := t.add(v); err != nil {
			return tagList{}, err
		}
	}
	if t.wildcard && len(t.list) > 0 || len(values) > 0 && t.isEmpty() {
		return tagList{}, errTags
	}
	return t, nil
}

// add parses one header line. Empty elements are allowed in lists (RFC 9110, 5.6.1.2).
func (t *tagList) add(v string) error {
	for {
		v = strings.TrimLeft(v, " \t,")
		if v == "" {
			return nil
		}
		if v[0] == '*' {
			if t.wildcard {
				return errTags
			}
			t.wildcard = true
			v = v[1:]
		} else {
			one, rest, err := cutTag(v)
			if err != nil {
				return err
			}
			if len(t.list) == tagsMax {
				return errTagsMany
			}
			t.list = append(t.list, one)
			v = rest
		}
		v = strings.TrimLeft(v, " \t")
		if v != "" && v[0] != ',' {
			return errTags
		}
	}
}

// cutTag parses the entity tag at the start of v.
func cutTag(v string) (one entityTag, rest string, err error) {
	v, one.weak = strings.CutPrefix(v, "W/")
	if !strings.HasPrefix(v, `"`) {
		return entityTag{}, "", errTags
	}
	opaque, rest, ok := strings.Cut(v[1:], `"`)
	if !ok || strings.ContainsFunc(opaque, func(r rune) bool { return r <= ' ' || r == 0x7f }) {
		return entityTag{}, "", errTags
	}
	one.revision, _ = parseUint(opaque)
	return one, rest, nil
}

// matches is HTTP's strong comparison, in which a weak tag matches nothing.
func (t *tagList) matches(revision uint64) bool {
	return t.wildcard || slices.Contains(t.list, entityTag{revision: revision})
}

// matchesWeakly is HTTP's weak comparison, which ignores whether a tag is weak.
func (t *tagList) matchesWeakly(revision uint64) bool {
	return t.matches(revision) || slices.Contains(t.list, entityTag{weak: true, revision: revision})
}

func (t *tagList) isEmpty() bool { return !t.wildcard && len(t.list) == 0 }

// noRevision is a mod revision that no key reaches, for a tag that can never match.
const noRevision = math.MaxUint64

var (
	errConditionBoth     = errors.New("If-Match and If-None-Match cannot be used together on a write")
	errConditionNotStar  = errors.New("If-None-Match on a write must be *")
	errConditionManyTags = errors.New("If-Match on a write must have one entity tag, or *")
)

// writeCondition converts the preconditions of a write to a command's condition. A weak or foreign
// tag never matches. Such a write is still proposed, with noRevision, so that its response carries
// the current revision.
func writeCondition(match, noneMatch tagList) (kv.Condition, uint64, error) {
	switch {
	case match.isEmpty() && noneMatch.isEmpty():
		return kv.Always, 0, nil
	case !match.isEmpty() && !noneMatch.isEmpty():
		return 0, 0, errConditionBoth
	case noneMatch.wildcard:
		return kv.MustNotExist, 0, nil
	case !noneMatch.isEmpty():
		return 0, 0, errConditionNotStar
	case match.wildcard:
		return kv.MustExist, 0, nil
	}
	revision := uint64(0)
	for _, one := range match.list {
		if one.weak || one.revision == 0 || one.revision == revision {
			continue
		}
		if revision != 0 {
			return 0, 0, errConditionManyTags
		}
		revision = one.revision
	}
	if revision == 0 {
		revision = noRevision
	}
	return kv.RevisionEquals, revision, nil
}

// parsePreconditions parses the headers If-Match and If-None-Match.
func parsePreconditions(h http.Header) (match, noneMatch tagList, err error) {
	if match, err = parseTags(h["If-Match"]); err != nil {
		return match, noneMatch, fmt.Errorf("If-Match: %w", err)
	}
	if noneMatch, err = parseTags(h["If-None-Match"]); err != nil {
		err = fmt.Errorf("If-None-Match: %w", err)
	}
	return match, noneMatch, err
}
