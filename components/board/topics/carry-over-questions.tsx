import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import type { CarryQuestions } from '#domains/board/queries-carry-over'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

/**
 * Asks someone whether to bring back their undiscussed topics from earlier events. Works without JavaScript. `ids` are
 * generated in advance for the new topics, so that submitting twice adds each topic once.
 */
export function CarryOverQuestions({
  questions: { count, waiting, brought },
  token,
  slug,
  ids,
}: {
  questions: CarryQuestions
  token: string
  slug: string
  ids: readonly string[]
}): ReactNode {
  if (count === 0 && brought.length === 0) return null
  return (
    <Card as="section" aria-labelledby="still-interested" className="mt-6 grid gap-5">
      <h2 id="still-interested" className="text-title">
        {t('Still interested?')}
      </h2>
      {waiting.length > 0 ? (
        <p>
          {waiting.length === 1
            ? t(
                'You proposed this before, and we didn’t get to it. Bring it back or drop it. If you do neither, someone else may bring it up.',
              )
            : t(
                'You proposed these before, and we didn’t get to them. Bring them back or drop them. If you do neither, someone else may bring them up.',
              )}
        </p>
      ) : null}
      {waiting.map(({ boardId, topicId, title, details, anonymous, revealsAuthor }, at) => (
        <div key={topicId} className="grid gap-3">
          <h3 dir={directionOf(title)} className="wrap-anywhere text-lead">
            {title}
          </h3>
          {details ? (
            <p dir={directionOf(details)} className="wrap-anywhere whitespace-pre-line text-muted">
              {details}
            </p>
          ) : null}
          {anonymous ? (
            <p className="text-muted">
              {revealsAuthor
                ? tRich(
                    'You proposed this anonymously. To keep it that way, bring it back on <link>the board</link>.',
                    { link: <TextLink href={paths.board(slug)}>{null}</TextLink> },
                  )
                : t('You proposed this anonymously.')}
            </p>
          ) : null}
          <div className="flex flex-wrap gap-3">
            {revealsAuthor ? null : (
              <CarryOverAnswerForm token={token} action="bring" boardId={boardId} topicId={topicId} id={ids[at]}>
                {t('Bring it back')}
                <span className="sr-only">: {title}</span>
              </CarryOverAnswerForm>
            )}
            <CarryOverAnswerForm token={token} action="let-go" boardId={boardId} topicId={topicId}>
              {t('Drop it')}
              <span className="sr-only">: {title}</span>
            </CarryOverAnswerForm>
          </div>
        </div>
      ))}
      {count > waiting.length ? <SignInForTopics count={count} shown={waiting.length} slug={slug} /> : null}
      {brought.map(({ id, title, own, by }) => (
        <p key={id} className="wrap-anywhere">
          {broughtText({ title, own, by })}
        </p>
      ))}
    </Card>
  )
}

function SignInForTopics({ count, shown, slug }: { count: number; shown: number; slug: string }): ReactNode {
  const link = <TextLink href={paths.signIn(paths.board(slug))}>{null}</TextLink>
  return (
    <p>
      {shown > 0
        ? tRich('<link>Sign in</link> to see {count, plural, one {# more topic} other {# more topics}}.', {
            count: count - shown,
            link,
          })
        : tRich(
            'You have {count, plural, one {# topic} other {# topics}} from earlier events. <link>Sign in</link> to bring {count, plural, one {it} other {them}} back.',
            { count, link },
          )}
    </p>
  )
}

type CarryOverAnswerFormProps = {
  token: string
  action: 'bring' | 'let-go'
  boardId: string
  topicId: string
  id?: string | undefined
  children: ReactNode
}

function CarryOverAnswerForm({ token, children, action, ...values }: CarryOverAnswerFormProps): ReactNode {
  return (
    <form method="post" action={paths.api.rsvp(token)}>
      <input type="hidden" name="action" value={action} />
      {Object.entries(values).map(([name, value]) => (
        <input key={name} type="hidden" name={name} value={value} />
      ))}
      <SubmitButton variant={action === 'bring' ? 'secondary' : 'quiet'}>{children}</SubmitButton>
    </form>
  )
}

function broughtText({ title, own, by }: Pick<CarryQuestions['brought'][number], 'title' | 'own' | 'by'>): ReactNode {
  const values = {
    title: <bdi dir={directionOf(title)}>{title}</bdi>,
    name: <bdi>{by}</bdi>,
    muted: <span className="text-muted" />,
  }
  if (own) return tRich('{title} <muted>is on the board. You brought it back.</muted>', values)
  if (by) return tRich('{title} <muted>is on the board. {name} brought it up.</muted>', values)
  return tRich('{title} <muted>is on the board.</muted>', values)
}
