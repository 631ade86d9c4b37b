-- The editing session of NeovimTest. Neovim exits with 1 if a step does not have its effect.
local DEADLINE = vim.loop.now() + 150000

local function await(what, condition)
  while not condition() do
    assert(vim.loop.now() < DEADLINE, "timed out waiting for " .. what)
    coroutine.yield()
  end
end

local function line()
  return vim.api.nvim_buf_get_lines(0, 2, 3, true)[1]
end

local function hover_text()
  for _, window in ipairs(vim.api.nvim_list_wins()) do
    if vim.api.nvim_win_get_config(window).relative ~= "" then
      return table.concat(vim.api.nvim_buf_get_lines(vim.api.nvim_win_get_buf(window), 0, -1, true))
    end
  end
  return ""
end

local session = coroutine.create(function()
  await("the error", function() return #vim.diagnostic.get(0) == 1 end)
  local found = vim.diagnostic.get(0)[1]
  assert(line():sub(found.col + 1, found.end_col) == "onlin", vim.inspect(found))

  vim.ui.select = function(fixes, _, choose) choose(fixes[1]) end
  vim.api.nvim_input("3G$bgra")
  await("the fix", function() return line():find("online ") and #vim.diagnostic.get(0) == 0 end)

  vim.api.nvim_input("$hi, stan<C-X><C-O>")
  await("the completion", function() return line():find("standby") end)

  vim.api.nvim_input("<Esc>K")
  await("the documentation", function() return hover_text():find("whether it is in standby") end)
  vim.cmd("write | qall!")
end)

-- Neovim handles the typed keys and the server's messages between the steps.
local function resume()
  local ok, problem = coroutine.resume(session)
  if not ok then
    io.stderr:write(problem, "\n", line(), "\n")
    vim.cmd("cquit")
  end
  vim.defer_fn(resume, 50)
end
vim.schedule(resume)
