package form

import (
	"bytes"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// word is a part of a statement.
type word struct {
	offset int
	text   string
	quoted bool // it is a key or a value, whatever it looks like
}

// is says that the word is a keyword.
func (w *word) is(keyword string) bool { return !w.quoted && strings.EqualFold(w.text, keyword) }

// textParser reads the text form.
type textParser struct {
	input []byte
	text  string // the same bytes; words are parts of it
	at    int
	words []word // of the statement
	end   int    // of the statement
}

// parseText reads statements, which end with their line or a semicolon. One without if, then or else belongs to the section of the one before.
func parseText(input []byte) (*kvpb.Transaction, error) {
	p, t := &textParser{input: input, text: string(input)}, &kvpb.Transaction{}
	section := ""
	for {
		more, err := p.statement()
		if err != nil {
			return nil, err
		}
		if !more {
			break
		}
		if len(t.Compares)+len(t.Success)+len(t.Failure) == operationsMax {
			return nil, failAt(input, p.words[0].offset, "%v", ErrTooLarge)
		}
		if first := &p.words[0]; first.is("if") || first.is("then") || first.is("else") {
			section = strings.ToLower(first.text)
			p.words = p.words[1:]
		}
		switch section {
		case "if":
			c, err := p.compare()
			if err != nil {
				return nil, err
			}
			t.Compares = append(t.Compares, c)
		case "then", "else":
			o, err := p.operation()
			if err != nil {
				return nil, err
			}
			if section == "then" {
				t.Success = append(t.Success, o)
			} else {
				t.Failure = append(t.Failure, o)
			}
		default:
			return nil, failAt(input, p.words[0].offset, "a transaction begins with if or then, as in: if absent KEY; then put KEY VALUE")
		}
	}
	if len(t.Success)+len(t.Failure) == 0 {
		return nil, failAt(input, len(input), "there is no operation: add a line such as: then put KEY VALUE")
	}
	return t, nil
}

// wordsMax is one more than the longest statement has, so that one with as many is refused.
const wordsMax = 6

// statement reads the words of the next one; false: there is none.
func (p *textParser) statement() (bool, error) {
	p.words = p.words[:0]
	for p.at < len(p.input) && len(p.words) < wordsMax {
		switch c := p.input[p.at]; c {
		case '\n', ';':
			p.end = p.at
			p.at++
			if len(p.words) > 0 {
				return true, nil
			}
		case ' ', '\t', '\r':
			p.at++
		case '#': // up to the end of the line
			if i := bytes.IndexByte(p.input[p.at:], '\n'); i >= 0 {
				p.at += i
			} else {
				p.at = len(p.input)
			}
		default:
			if err := p.word(); err != nil {
				return false, err
			}
		}
	}
	p.end = p.at
	return len(p.words) > 0, nil
}

// word reads one word, which is quoted like a Go string if it has blanks, semicolons or bytes that are no text.
func (p *textParser) word() error {
	rest := p.text[p.at:]
	if rest[0] != '"' {
		n := strings.IndexAny(rest, " \t\r\n;")
		if n < 0 {
			n = len(rest)
		}
		p.words = append(p.words, word{offset: p.at, text: rest[:n]})
		p.at += n
		return nil
	}
	quoted, err := strconv.QuotedPrefix(rest)
	if err != nil {
		return failAt(p.input, p.at, `no text in quotes: it ends with ", and has \", \\, \n or \xff for what can't be typed`)
	}
	text, err := strconv.Unquote(quoted)
	if err != nil {
		return failAt(p.input, p.at, "no text in quotes: %v", err)
	}
	p.words = append(p.words, word{p.at, text, true})
	p.at += len(quoted)
	if p.at < len(p.input) && !strings.ContainsRune(" \t\r\n;", rune(p.input[p.at])) {
		return failAt(p.input, p.at, "a blank is missing after the quote")
	}
	return nil
}

// next takes a word, which is described by what.
func (p *textParser) next(what string) (word, error) {
	if len(p.words) == 0 {
		return word{}, failAt(p.input, p.end, "%s is missing", what)
	}
	w := p.words[0]
	p.words = p.words[1:]
	return w, nil
}

// last says that the statement is complete.
func (p *textParser) last() error {
	if len(p.words) > 0 {
		w := p.words[0]
		return failAt(p.input, w.offset, "%s is too much here: quote keys and values with blanks, and begin a new line or write ; before the next statement", quote(w.text))
	}
	return nil
}

// bytes takes a key or a value.
func (p *textParser) bytes(what string) ([]byte, error) {
	w, err := p.next(what)
	return []byte(w.text), err
}

var textTargets = map[string]kvpb.CompareTarget{
	"version":  kvpb.CompareTarget_COMPARE_TARGET_VERSION,
	"created":  kvpb.CompareTarget_COMPARE_TARGET_CREATE_REVISION,
	"revision": kvpb.CompareTarget_COMPARE_TARGET_MOD_REVISION,
	"value":    kvpb.CompareTarget_COMPARE_TARGET_VALUE,
	"lease":    kvpb.CompareTarget_COMPARE_TARGET_LEASE,
}

var relations = map[string]kvpb.CompareRelation{
	"=":  kvpb.CompareRelation_COMPARE_RELATION_EQUAL,
	"!=": kvpb.CompareRelation_COMPARE_RELATION_NOT_EQUAL,
	"<":  kvpb.CompareRelation_COMPARE_RELATION_LESS,
	">":  kvpb.CompareRelation_COMPARE_RELATION_GREATER,
}

// compare reads what follows an if.
func (p *textParser) compare() (*kvpb.Compare, error) {
	const kinds = "absent, exists, value, revision, created, version or lease"
	kind, err := p.next(kinds)
	if err != nil {
		return nil, err
	}
	target, known := textTargets[strings.ToLower(kind.text)]
	c := &kvpb.Compare{Target: target}
	switch {
	case kind.is("absent"), kind.is("exists"):
		if kind.is("exists") {
			c.Relation = kvpb.CompareRelation_COMPARE_RELATION_GREATER // than version 0
		}
		if c.Key, err = p.bytes("the key"); err != nil {
			return nil, err
		}
		return c, p.last()
	case !known || kind.quoted:
		return nil, failAt(p.input, kind.offset, "%s is none of %s", quote(kind.text), kinds)
	}
	if c.Key, err = p.bytes("the key"); err != nil {
		return nil, err
	}
	relation, err := p.next("=, !=, < or >")
	if err != nil {
		return nil, err
	}
	if c.Relation, known = relations[relation.text]; !known {
		return nil, failAt(p.input, relation.offset, "%s is none of =, !=, < and >", quote(relation.text))
	}
	w, err := p.next("what to compare with")
	if err != nil {
		return nil, err
	}
	if target == kvpb.CompareTarget_COMPARE_TARGET_VALUE {
		c.Value = []byte(w.text)
	} else if c.Number, err = strconv.ParseUint(w.text, 10, 64); err != nil {
		return nil, failAt(p.input, w.offset, "%s is no number from 0", quote(w.text))
	}
	return c, p.last()
}

// operation reads what follows a then or else.
func (p *textParser) operation() (*kvpb.TxnOperation, error) {
	const kinds = "put, delete, get or list"
	kind, err := p.next(kinds)
	if err != nil {
		return nil, err
	}
	o := &kvpb.TxnOperation{}
	switch {
	case kind.is("put"):
		put := &kvpb.TxnPut{}
		if put.Key, err = p.bytes("the key"); err == nil {
			put.Value, err = p.bytes("the value")
		}
		o.Operation = &kvpb.TxnOperation_Put{Put: put}
	case kind.is("delete"):
		d := &kvpb.TxnDelete{}
		if len(p.words) > 1 && p.words[0].is("prefix") {
			p.words = p.words[1:]
			var prefix []byte
			prefix, err = p.bytes("the prefix")
			d.Key, d.RangeEnd = kvpb.Bounds(prefix, nil, nil)
		} else {
			d.Key, err = p.bytes("the key")
		}
		o.Operation = &kvpb.TxnOperation_Delete{Delete: d}
	case kind.is("get"):
		r := &kvpb.RangeRequest{}
		r.Key, err = p.bytes("the key")
		o.Operation = &kvpb.TxnOperation_Range{Range: r}
	case kind.is("list"):
		var prefix []byte
		prefix, err = p.bytes("the prefix")
		r := &kvpb.RangeRequest{}
		r.Key, r.RangeEnd = kvpb.Bounds(prefix, nil, nil)
		o.Operation = &kvpb.TxnOperation_Range{Range: r}
	default:
		return nil, failAt(p.input, kind.offset, "%s is none of %s", quote(kind.text), kinds)
	}
	if err != nil {
		return nil, err
	}
	return o, p.last()
}
