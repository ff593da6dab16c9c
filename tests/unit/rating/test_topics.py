"""Common topics: ratings and messages are grouped by topic, and only if they come from enough different people."""

import pytest
import yaml

from chassis.domain import topic_keywords as words
from chassis.domain.topic_keywords import sentences_of, topics_in
from chassis.util.chinese_scripts import to_simplified, to_traditional
from services.rating.encounters.score_reasons import REASONS
from services.rating.topics.grouping import MESSAGES, RATINGS, Feedback, Scope, group

SHIPPED = yaml.safe_load((words.Path(words.__file__).parent / "everyday_words.yaml").read_text(encoding="utf-8"))


def feedback(person, text=None, about=MESSAGES, region="511602", **more):
    """Return one piece of feedback. Nothing in these texts has to be masked."""
    number = f"{person}-{text}-{more}"
    return Feedback(number, about, more.pop("department", "tax"), region, person, text=text, masked=text, **more)


def found(texts, area="", about=MESSAGES, department="tax", fewest=5):
    return {each.topic: each for each in group(texts, fewest) if each.scope == Scope(department, area, about)}


def test_a_group_needs_five_different_people():
    four = [feedback(f"person {number}", "停车太难") for number in range(4)]
    assert not found([*four, *(feedback("person 0", f"还是没地方停车 {time}") for time in range(10))])
    (parking,) = found([*four, feedback("person 4", "車位不夠")]).values()
    assert (parking.topic, parking.people) == ("parking", 5)


def test_the_same_long_anonymous_text_counts_once():
    def anonymous(text, count):
        return [Feedback(str(number), RATINGS, "tax", "", text=text, masked=text) for number in range(count)]

    assert not found(anonymous("我每次来这里办事都找不到地方停车，实在太不方便了", 9), about=RATINGS)
    assert found(anonymous("停车难", 5), about=RATINGS)["parking"].people == 5


@pytest.mark.parametrize(
    ("text", "topics"),
    [
        ("排队排了两个小时，厕所也很脏。", ["long-wait", "toilets", "not-clean"]),
        ("沒有地方停車", ["parking"]),
        ("I queued for an hour and the toilets were closed", ["long-wait", "toilets"]),
        ("The clerk was helpful, but I do not like the parkland", []),
        ("ＰＡＲＫＩＮＧ", ["parking"]),
        ("谢谢", []),
        ("态度很好，就是没地方停车", ["parking"]),
        ("窗口人員態度好，不用排隊", []),
        ("態度好差", ["unfriendly"]),
        ("希望态度好一点", ["unfriendly"]),
        ("The staff were not rude, but there was no parking", ["parking"]),
        ("页面error message", ["page-failed"]),
    ],
)
def test_everyday_words_in_three_scripts(text, topics):
    assert list(topics_in(text)) == topics


def test_ticked_reasons_and_words_that_mean_the_same_are_one_group():
    ticked = [feedback(f"person {number}", about=RATINGS, reasons=("long-wait",)) for number in range(3)]
    written = [feedback(f"person {number}", "等了半天", about=RATINGS) for number in range(2, 5)]
    assert found([*ticked, *written], about=RATINGS)["long-wait"].people == 5


def test_praise_is_not_quoted_for_a_ticked_reason():
    texts = ("态度很好。", "态度很好。真的受不了！", None, None, None)
    ticked = [feedback(f"person {n}", text, about=RATINGS, reasons=("long-wait",)) for n, text in enumerate(texts)]
    assert found(ticked, about=RATINGS)["long-wait"].sentences == ("真的受不了！",)


def test_the_rest_is_grouped_by_the_noun_that_most_share():
    texts = [feedback(f"person {number}", f"喷泉坏了{number}", nouns=("喷泉", "问题", "灯")) for number in range(6)]
    texts.append(feedback("person 7", "灯坏了", nouns=("灯",)))
    groups = found(texts)
    # the lamps have seven people, six of whom also write about the fountain
    assert {topic: (each.people, each.is_listed) for topic, each in groups.items()} == {
        "灯": (7, True),
        "喷泉": (6, False),
    }


def test_halls_see_the_groups_of_their_region():
    texts = [feedback(f"person {number}", "停车难", region="511602" if number < 5 else "511603") for number in range(8)]
    assert [found(texts, area).get("parking") for area in ("511603", "510100")] == [None, None]
    assert [found(texts, area)["parking"].people for area in ("", "51", "5116", "511602")] == [8, 8, 8, 5]
    # what has no region belongs to the whole department
    texts += [feedback(f"other {number}", "停车难", region="") for number in range(2)]
    assert [found(texts, area)["parking"].people for area in ("", "511602", "511603")] == [10, 7, 5]


def test_only_masked_sentences_are_shown():
    texts = [
        Feedback(
            str(number),
            MESSAGES,
            "tax",
            "",
            f"p{number}",
            text=f"我叫王{number}。停车难",
            masked=f"我叫…。停车难{number}",
        )
        for number in range(5)
    ]
    texts += [Feedback("x", MESSAGES, "tax", "", "p9", text="Wang Wei cannot find parking")]
    parking = found(texts)["parking"]
    assert (parking.people, parking.sentences) == (6, ("停车难0", "停车难1", "停车难2"))


def test_long_sentences_are_cut():
    assert sentences_of("好。坏！\n怎么回事？？") == ["好。", "坏！", "怎么回事？？"]
    parts = sentences_of("这里没有标点" * 30 + "，停车难，" + "真的" * 20)
    assert parts[1:] == ["停车难", "真的" * 20]
    assert len(parts[0]) == 81


def test_words_are_known_in_both_scripts_and_only_once():
    assert set(SHIPPED["reasons"]) <= REASONS
    assert not set(SHIPPED["words"]) & REASONS
    lists = [*SHIPPED["reasons"].values(), *(word["forms"] for word in SHIPPED["words"].values())]
    lists.append(SHIPPED["fine"])
    forms = [form for each in lists for form in each]
    assert len(forms) == len(set(forms))
    assert {to_traditional(form) for form in forms if to_simplified(form) == form and not form.isascii()} <= set(forms)
    assert SHIPPED["vague"] == [to_simplified(noun) for noun in SHIPPED["vague"]]
    assert all(set(word["name"]) == {"zh-Hans", "zh-Hant", "en"} for word in SHIPPED["words"].values())
