import { type OfferState, offerStates } from './view.ts'

/** The columns that hold an offer's state. Offers of earlier releases were stored with only `state`. */
export type StoredState = { state: 'new' | 'answered' | 'closed'; planned: boolean; declined: boolean }

/** The column values for each state. A column that is not listed can have any value. */
export const storedStates: Readonly<Record<OfferState, Partial<StoredState> & Pick<StoredState, 'state'>>> = {
  new: { state: 'new' },
  talking: { state: 'answered', planned: false },
  planned: { state: 'answered', planned: true },
  done: { state: 'closed', declined: false },
  declined: { state: 'closed', declined: true },
}

export function offerStateOf(offer: StoredState): OfferState {
  const isIn = (state: OfferState) => {
    const { planned = offer.planned, declined = offer.declined, state: stored } = storedStates[state]
    return stored === offer.state && planned === offer.planned && declined === offer.declined
  }
  return offerStates.find(isIn) ?? 'new'
}
