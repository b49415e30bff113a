import { type APIRequestContext, expect } from '@playwright/test'
import { newId } from '#lib/ids'

/** Sends a request that must succeed, and returns its answer. */
export async function post<Answer>(request: APIRequestContext, path: string, data: object): Promise<Answer> {
  const answer = await request.post(path, { data })
  expect(answer.ok(), `${path}: ${await answer.text()}`).toBe(true)
  return answer.json()
}

/** Sends a command that a board must accept. Returns the command's id, which is also that of a new topic or timebox. */
export async function sendCommand(request: APIRequestContext, boardId: string, command: object): Promise<string> {
  const data = { id: newId(), ...command }
  await post(request, `/api/boards/${boardId}/commands`, data)
  return data.id
}
