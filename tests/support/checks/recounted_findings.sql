-- Counts what went wrong with the cases of a department, from nothing but their histories and files. It shares no code
-- with `services/cases/reports/findings`, which counts the same in another way, so that a fault of one shows in the other.
--
-- %(items)s are the descriptions of the service items, and %(off)s the days off. The result has the name of each finding
-- (`found`) with its number of cases, and their numbers.
WITH items AS (
    SELECT one ->> 'code' AS item, (one ->> 'version')::integer AS version, one -> 'steps' AS steps,
        coalesce(one ->> 'day_unit', 'working') AS unit, one -> 'channels' ?| ARRAY['web', 'app'] AS is_online
    FROM jsonb_array_elements(%(items)s::jsonb) AS one
), steps AS (
    SELECT items.item, version, place, step ->> 'code' AS code, (step ->> 'days')::integer AS days,
        step ->> 'role' IN ('clerk', 'officer') AS is_staffs, step -> 'next' AS next,
        step ->> 'department' AS department
    FROM items, jsonb_array_elements(items.steps) WITH ORDINALITY AS listed (step, place)
), first_steps AS (
    SELECT DISTINCT ON (item, version) item, version, code AS acceptance, (
        SELECT later.code FROM jsonb_array_elements_text(steps.next) WITH ORDINALITY AS listed (code, place)
        JOIN steps AS later ON (later.item, later.version, later.code) = (steps.item, steps.version, listed.code)
        WHERE later.is_staffs AND later.next <> '[]' ORDER BY listed.place LIMIT 1
    ) AS after_acceptance
    FROM steps WHERE is_staffs ORDER BY item, version, place
), entries AS (
    SELECT c.number, c.item, c.item_version AS version, c.department AS owner, h.sequence, h.at, h.event, h.details,
        (h.at AT TIME ZONE 'Asia/Shanghai')::date AS day,
        (lead(h.at) OVER entry AT TIME ZONE 'Asia/Shanghai')::date AS until,
        coalesce(max(h.sequence) FILTER (WHERE h.event IN ('case.transferred', 'work.taken-over'))
            OVER (PARTITION BY c.number), -1000000) AS moved
    FROM cases AS c JOIN case_history AS h USING (number) WHERE c.department = %(department)s
    WINDOW entry AS (PARTITION BY c.number ORDER BY h.sequence)
), stepping AS (
    -- the step after each entry, or none after an end
    SELECT entries.*, acceptance, CASE
        WHEN turn.event = 'case.submitted' OR (turn.event = 'case.reopened' AND turn.is_early) THEN acceptance
        WHEN turn.event IN ('case.accepted', 'case.provisionally-accepted') THEN coalesce(after_acceptance, acceptance)
        WHEN turn.event IN ('case.step-finished', 'step.returned') THEN turn.details ->> 'next_step'
        WHEN turn.event = 'case.reopened' THEN coalesce(turn.step_before, after_acceptance, acceptance)
    END AS step, turn.sequence AS since
    FROM entries JOIN first_steps USING (item, version) CROSS JOIN LATERAL (
        SELECT event, details, sequence, (
            SELECT event IN ('case.not-accepted', 'case.lapsed') FROM case_history AS ended
            WHERE ended.number = h.number AND ended.sequence < h.sequence
            AND ended.event IN ('case.approved', 'case.refused', 'case.not-accepted', 'case.withdrawn', 'case.lapsed')
            ORDER BY sequence DESC LIMIT 1
        ) AS is_early, (
            SELECT before.details ->> 'next_step' FROM case_history AS before
            WHERE before.number = h.number AND before.sequence < h.sequence
            AND before.event IN ('case.accepted', 'case.provisionally-accepted', 'case.step-finished', 'step.returned')
            ORDER BY sequence DESC LIMIT 1
        ) AS step_before
        FROM case_history AS h WHERE h.number = entries.number AND h.sequence <= entries.sequence AND h.event IN (
            'case.submitted', 'case.accepted', 'case.provisionally-accepted', 'case.step-finished', 'case.reopened',
            'step.returned', 'case.approved', 'case.refused', 'case.not-accepted', 'case.withdrawn', 'case.lapsed'
        ) ORDER BY sequence DESC LIMIT 1
    ) AS turn
), waits AS (
    -- for whom the case waits from each entry to the next one, and on how many days
    SELECT stepping.*, CASE
        WHEN pause.event IN ('case.suspended', 'case.provisionally-accepted') THEN NULL
        WHEN pause.event = 'case.correction-requested' THEN
            CASE WHEN NOT coalesce(jsonb_path_exists(pause.details, '$.missing[*].document'), false) THEN 'applicant' END
        WHEN register.giver IS NOT NULL THEN 'register.' || register.giver
        WHEN coalesce(taken.taker, of_step.department) <> owner
            THEN 'department.' || coalesce(taken.taker, of_step.department)
        ELSE 'staff'
    END AS awaited, (
        SELECT count(*) FROM generate_series(day + 1, until, '1 day') AS each_day
        WHERE (unit <> 'working' AND stepping.step <> acceptance)
            OR (extract(isodow FROM each_day) < 6 AND NOT each_day::date = ANY (%(off)s::date[]))
    ) AS days
    FROM stepping JOIN items USING (item, version) LEFT JOIN LATERAL (
        SELECT event, details FROM case_history AS h WHERE h.number = stepping.number AND h.sequence <= stepping.sequence
        AND h.event IN (
            'case.accepted', 'case.corrected', 'case.supplied', 'case.resumed', 'case.suspended', 'case.lapsed',
            'case.provisionally-accepted', 'case.correction-requested', 'case.approved', 'case.refused',
            'case.not-accepted', 'case.withdrawn'
        ) ORDER BY h.sequence DESC LIMIT 1
    ) AS pause ON true LEFT JOIN LATERAL (
        SELECT details ->> 'giver' AS giver FROM case_history AS h
        WHERE h.number = stepping.number AND h.sequence <= stepping.sequence AND h.event = 'case.evidence-requested'
        AND NOT EXISTS (
            SELECT FROM case_history AS answer WHERE answer.number = h.number
            AND answer.sequence BETWEEN h.sequence AND stepping.sequence AND (
                (answer.event IN ('case.evidence-answered', 'case.evidence-used')
                    AND answer.details ->> 'document' = h.details ->> 'document')
                OR answer.event IN ('case.approved', 'case.refused', 'case.not-accepted', 'case.withdrawn', 'case.lapsed')
            )
        ) ORDER BY h.sequence LIMIT 1
    ) AS register ON true LEFT JOIN LATERAL (
        SELECT details ->> 'taker' AS taker FROM case_history AS h
        WHERE h.number = stepping.number AND h.sequence BETWEEN greatest(since, moved) AND stepping.sequence
        AND h.event IN ('case.delegated', 'case.handed-back') ORDER BY h.sequence DESC LIMIT 1
    ) AS taken ON true LEFT JOIN LATERAL (
        SELECT department FROM steps
        WHERE (steps.item, steps.version, steps.code) = (stepping.item, stepping.version, stepping.step)
        AND since > moved
    ) AS of_step ON true
), stays AS (
    SELECT *, count(*) FILTER (WHERE is_new) OVER (PARTITION BY number ORDER BY sequence) AS stay FROM (
        SELECT waits.*, step IS DISTINCT FROM lag(step) OVER (PARTITION BY number ORDER BY sequence) AS is_new FROM waits
    ) AS marked
), spent AS (
    SELECT number, item, version, step, stay, awaited, max(until) AS ended_on, bool_or(until IS NULL) AS is_open,
        sum(days) FILTER (WHERE sequence >= moved) AS days, max(sequence) AS last, max(moved) AS moved
    FROM stays WHERE step IS NOT NULL GROUP BY number, item, version, step, stay, awaited
), slow AS (
    SELECT DISTINCT ON (number, stay) number, item, date_trunc('month', (
        max(ended_on) OVER whole)::timestamp)::date AS month, step || '.' || awaited AS what, steps.days AS allowed,
        sum(spent.days) FILTER (WHERE awaited IS NOT NULL) OVER whole AS total, bool_or(is_open) OVER whole AS is_open,
        max(last) OVER whole >= spent.moved AS is_here
    FROM spent JOIN steps USING (item, version) WHERE steps.code = spent.step
    WINDOW whole AS (PARTITION BY number, stay)
    ORDER BY number, stay, awaited IS NULL, spent.days DESC NULLS LAST,
        array_position(ARRAY['staff', 'department', 'register', 'applicant'], split_part(awaited, '.', 1))
), asked AS (
    SELECT request.number, request.item, date_trunc('month', request.day::timestamp)::date AS month, request.sequence,
        request.at, request.details, thing ->> 'document' AS document
    FROM entries AS request, jsonb_array_elements(
        CASE request.event WHEN 'case.photo-requested' THEN jsonb_build_array(request.details)
        ELSE request.details -> 'missing' END
    ) AS thing
    WHERE request.event IN ('case.correction-requested', 'case.provisionally-accepted', 'case.photo-requested')
    AND thing ? 'document' AND request.sequence > request.moved
), documents AS (
    SELECT number, item, month, document || CASE WHEN details -> 'reasons' ? document OR EXISTS (
        SELECT FROM case_history AS h WHERE h.number = asked.number AND h.sequence < asked.sequence
        AND h.event IN ('case.evidence-used', 'case.declared') AND h.details ->> 'document' = document
    ) OR EXISTS (
        SELECT FROM attachments AS file WHERE file.document = asked.document
        AND (file.status IN ('received', 'clean') OR (file.status = 'refused' AND file.media_type IS NOT NULL))
        AND (file.number = asked.number OR file.joint = (SELECT joint FROM cases WHERE number = asked.number))
        AND file.created_at <= asked.at AND (file.answers IS NULL OR EXISTS (
            SELECT FROM case_history AS sent WHERE sent.number = asked.number AND sent.sequence < asked.sequence
            AND sent.sequence > file.answers AND sent.event IN ('case.corrected', 'case.supplied', 'case.reopened')
        ))
    ) THEN '.not-accepted' WHEN EXISTS (
        -- seen on paper, and not by mistake
        SELECT FROM case_history AS h WHERE h.number = asked.number AND h.sequence < asked.sequence
        AND h.details -> 'seen' ? document AND NOT EXISTS (
            SELECT FROM case_history AS undone WHERE undone.number = h.number
            AND undone.event = 'work.documents-undone' AND (undone.details ->> 'entry')::integer = h.sequence
        )
    ) THEN '.only-seen' ELSE '.missing' END AS what FROM asked
), findings AS (
    SELECT number, month, 'slow' AS kind, item, what FROM slow WHERE total > allowed AND NOT is_open AND is_here
    UNION SELECT number, month, 'document', item, what FROM documents
    UNION SELECT number, date_trunc('month', submitted_at AT TIME ZONE 'Asia/Shanghai')::date, 'counter', cases.item, NULL
    FROM cases JOIN items ON (items.item, items.version) = (cases.item, cases.item_version)
    WHERE department = %(department)s AND channel = 'hall' AND is_online AND NOT EXISTS (
        SELECT FROM entries WHERE entries.number = cases.number AND event IN ('case.transferred', 'work.taken-over')
    )
)
SELECT concat_ws('.', to_char(month, 'YYYY-MM'), kind, item, what) AS found, count(*) AS count,
    array_agg(number ORDER BY number DESC) AS numbers
FROM findings GROUP BY 1 ORDER BY 1
