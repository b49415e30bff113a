import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Chip, Chips } from '#components/ui/chip.tsx'
import { EmptyState } from '#components/ui/empty-state.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { toTopicTitle } from '#domains/resources/mentions/view'
import { withoutFilters } from '#domains/search/rules-query'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Props = {
  typed: string
  /** The search text with its filters removed, to suggest as a wider search. Null if that finds nothing either. */
  wider: string | null
  /** The slug of the next event that accepts topic proposals. */
  board: string | null
  tags: readonly { name: string }[]
}

export function NoSearchResults({ typed, wider, board, tags }: Props): ReactNode {
  const topic = withoutFilters(typed).replaceAll('"', '')
  const canPropose = board !== null && wider === null && topic !== ''
  const advice = canPropose
    ? t('Nothing found. Try different words, or bring it to the next event.')
    : t('Nothing found. Try different words.')
  const action = canPropose && (
    <ButtonLink href={paths.proposeIdea(board, toTopicTitle(topic))} variant="secondary">
      {t('Propose it as a topic')}
    </ButtonLink>
  )
  return (
    <>
      <EmptyState action={action}>
        {wider === null ? (
          advice
        ) : (
          <span className="wrap-anywhere">
            {tRich('Nothing found with these filters. Try {words} without them.', {
              words: (
                <TextLink href={paths.search(wider)}>
                  <bdi>{wider}</bdi>
                </TextLink>
              ),
            })}
          </span>
        )}
      </EmptyState>
      {tags.length > 0 ? (
        <section className="text-center">
          <h2 className="eyebrow mb-3">{t('Or browse by tag')}</h2>
          <Chips label={t('Common tags')} className="justify-center">
            {tags.map(({ name }) => (
              <Chip key={name} href={paths.tag(name)}>
                {name}
              </Chip>
            ))}
          </Chips>
        </section>
      ) : null}
    </>
  )
}
