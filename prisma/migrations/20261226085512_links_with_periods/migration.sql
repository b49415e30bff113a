CREATE OR REPLACE FUNCTION public.tree_links(tree jsonb)
 RETURNS TABLE(block integer, "position" integer, url text, name text, key text, label text, said text)
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE ROWS 20
 SET search_path TO 'pg_catalog', 'public'
AS $function$
  WITH holders AS MATERIALIZED (
    SELECT blocks.nth AS block, holders.nth, holder, tree_words(holder) AS said
      FROM jsonb_path_query(tree, '$.children[*]') WITH ORDINALITY AS blocks(node, nth),
           jsonb_path_query(node, 'strict $.**?(@.tagName like_regex "^(p|li|td|th|h[1-6])$")') WITH ORDINALITY AS holders(holder, nth)
     WHERE jsonb_path_exists(node, 'strict $.**?(@.tagName == "a")') AND jsonb_path_exists(holder, 'strict $.**?(@.tagName == "a")')
  ), links AS MATERIALIZED (
    SELECT block, row_number() OVER (ORDER BY block, holders.nth, links.nth) AS nth, tree_words(link) AS label,
           CASE WHEN length(said) > 300 THEN regexp_replace(left(said, 299), ' \S*$', '') || '…' ELSE said END AS said,
           CASE WHEN href ~* '^https?://' THEN href END AS url,
           coalesce(link #>> '{properties,dataWiki}', substring(href FROM '^/(?:resources|notes)/[^?#]+(?<!/picture[.]png)(?=$|[?#])'),
             '/resources/' || substring(href FROM '^(?:\./)?([^/:.?#]+)(?:#.*)?$')) AS name
      FROM holders,
           -- Without nested lists and paragraphs, which hold their own links.
           jsonb_path_query(jsonb_path_query_array(holder,
             '$.children[*]?(!(@.tagName like_regex "^(p|ul|ol|blockquote|table|h[1-6])$"))'),
             'strict $.**?(@.tagName == "a")') WITH ORDINALITY AS links(link, nth),
           jsonb_extract_path_text(link, 'properties', 'href') AS href
  )
  SELECT block::int - 1, nth::int, url, name, coalesce(name_key(name), url_key(url)), left(label, 200), said
    FROM links WHERE coalesce(name, url) IS NOT NULL
$function$;
