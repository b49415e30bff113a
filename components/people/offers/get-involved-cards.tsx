import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { offerFormFor, offerKinds } from '#domains/people/offers/view-forms'
import { paths } from '#lib/paths'

export function GetInvolvedCards(): ReactNode {
  return (
    <ul className="grid gap-6 md:grid-cols-3">
      {offerKinds.map((kind) => {
        const { title, lead, button } = offerFormFor(kind)
        return (
          <Card as="li" key={kind} className="flex flex-col items-start gap-4">
            <h2 className="text-title">{title}</h2>
            <p className="grow text-muted">{lead}</p>
            <ButtonLink href={paths.getInvolvedAs(kind)} variant="secondary">
              {button}
            </ButtonLink>
          </Card>
        )
      })}
    </ul>
  )
}
