import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { CarryQuestions } from '#lib/board/queries-carry-over'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'
import { formatCount } from '#lib/wording'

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
      {count === 0 ? null : waiting.length > 0 ? (
        <p>
          You proposed {waiting.length === 1 ? 'this' : 'these'} before, and we didn’t get to{' '}
          {waiting.length === 1 ? 'it. Bring it back or drop it.' : 'them. Bring them back or drop them.'} If you do
          neither, someone else may bring {waiting.length === 1 ? 'it' : 'them'} up.
        </p>
      ) : (
        <p>
          You have {formatCount(count, 'topic')} from earlier events.{' '}
          <TextLink href={paths.signIn(paths.board(slug))}>{t('Sign in')}</TextLink> to bring{' '}
          {count === 1 ? 'it' : 'them'} back.
        </p>
      )}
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
              You proposed this anonymously.
              {revealsAuthor ? (
                <>
                  {' '}
                  To keep it that way, bring it back on <TextLink href={paths.board(slug)}>the board</TextLink>.
                </>
              ) : null}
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
      {brought.map(({ id, title, own, by }) => (
        <p key={id} className="wrap-anywhere">
          <bdi dir={directionOf(title)}>{title}</bdi>{' '}
          <span className="text-muted">
            is on the board.
            {own ? (
              ' You brought it back.'
            ) : by ? (
              <>
                {' '}
                <bdi>{by}</bdi> brought it up.
              </>
            ) : null}
          </span>
        </p>
      ))}
    </Card>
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
